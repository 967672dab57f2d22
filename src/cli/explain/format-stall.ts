import chalk from 'chalk';
import type { ExplainedWait } from '../../failures/diagnose/stall/explain-stall.ts';
import type { Reading } from '../../failures/diagnose/stall/values-read.ts';
import { timeOf } from '../../failures/diagnose/stall/wait.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import type { Writer } from '../../failures/own-code/variable.ts';
import type { RecordedRun } from '../../failures/record/recorded-run.ts';
import { hanging, placeOf } from './format-code.ts';

/** Variables shown for one statement. */
const READINGS_MAX = 3;
/** A function of so few lines only sets a variable, so its caller is named, too. */
const SETTER_LINES_MAX = 4;

/** The waits of a run that hangs, each with the statements that keep it from ending. A variable is shown once for each node. */
export function formatStall(waits: readonly ExplainedWait[], run: RecordedRun, code: CodeOfRun): string[] {
  const shown = new Set<string>();
  const lines = waits.flatMap(({ node, text, reasons }) => [
    hanging('  ', `${run.name(node)} ${text}`),
    ...reasons.flatMap(({ statement, note, readings }) => {
      const isInitial = ({ writer }: Reading) => Number(run.step(writer.event)?.told === 'boot');
      const fresh = readings
        .filter(({ name }) => !shown.has(`${node} ${name}`))
        .sort((a, b) => isInitial(a) - isInitial(b))
        .slice(0, READINGS_MAX);
      for (const { name } of fresh) shown.add(`${node} ${name}`);
      const values = fresh.map(({ name, value, writer }) => `${name} = ${value} (${writtenBy(writer, run, code)})`);
      return [
        ...(statement === undefined
          ? []
          : [hanging('    ', `${placeOf(statement)}: ${code.textOf(statement)}${note ? ` → ${note}` : ''}`)]),
        ...(values.length === 0 ? [] : [chalk.cyan(hanging('      ', values.join(', ')))]),
      ];
    }),
  ]);
  return lines.length === 0 ? [] : [chalk.bold('Still waiting at the end:'), ...lines, ''];
}

/** `raft.go:87 at 3,100 ms`. */
function writtenBy({ event, site }: Writer, run: RecordedRun, code: CodeOfRun): string {
  const [step, statement] = [run.step(event), code.statementAt(site)];
  if (step === undefined || step.told === 'boot') return 'since the start';
  if (statement === undefined) return `set at ${timeOf(run, event)}`;
  const { firstLine = 0, lastLine = 0 } = code.code.functions[statement.function] ?? {};
  const ran = lastLine - firstLine < SETTER_LINES_MAX ? code.ranIn(step) : [];
  const position = ran.findLastIndex((each) => each.statement === statement);
  const caller = ran.slice(0, Math.max(0, position)).findLast(({ depth }) => depth < ran[position]!.depth);
  const places = [statement, caller?.statement].flatMap((each) =>
    each === undefined ? [] : placeOf(each).replace(/.*\//, ''),
  );
  return `set at ${timeOf(run, event)} in ${places.join(', called from ')}`;
}
