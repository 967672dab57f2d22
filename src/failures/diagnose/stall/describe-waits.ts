import { shownLine } from '../../../base/shown-text.ts';
import type { CodeOfRun, Execution } from '../../own-code/code-of-run.ts';
import { EFFECTS } from '../../own-code/effects.ts';
import { inReadingOrder, originsOf } from '../../own-code/excerpt.ts';
import type { Statement } from '../../own-code/own-code.ts';
import type { Writer } from '../../own-code/variable.ts';
import { isFirstBoot, type RecordedRun } from '../../record/recorded-run.ts';
import type { ExplainedWait } from './explain-stall.ts';
import type { Reason } from './reasons.ts';
import type { Reading } from './values-read.ts';
import { timeOf } from './wait.ts';

/** Variables shown for one statement. */
const READINGS_MAX = 3;
const ORIGINS_MAX = 2;
/** A function of so few lines only sets a variable, so its caller is named, too. */
const SETTER_LINES_MAX = 4;

/** A wait in words, for the terminal and for the page of a run. */
export interface DescribedWait {
  /** A sentence whose subject is the node that waits. */
  text: string;
  reasons: readonly {
    statement?: { file: string; line: number; text: string; note: string } | undefined;
    /** Each is a variable with its value and its last writer. */
    values: readonly string[];
  }[];
}

/** The waits of a run that hangs, each with the statements that keep it from ending. A variable is shown once for each node. */
export function describeWaits(waits: readonly ExplainedWait[], run: RecordedRun, code: CodeOfRun): DescribedWait[] {
  const shown = new Set<string>();
  const quoted = new Set<Statement | undefined>();
  const isRepeated = ({ statement }: Reason) => quoted.has(statement) || !quoted.add(statement);
  const isInitial = ({ writer }: Reading) => Number((run.step(writer.event)?.told ?? 'boot') === 'boot');
  return waits.map(({ node, text, reasons }) => ({
    text: `${run.name(node)} ${text}`,
    reasons: reasons
      .flatMap((reason) => (isRepeated(reason) ? reason : withOrigins(reason, node, run, code)))
      .map(({ statement, note = '', readings }) => {
        const fresh = readings
          .filter(({ name }) => !shown.has(`${node} ${name}`))
          .sort((a, b) => isInitial(a) - isInitial(b))
          .slice(0, READINGS_MAX);
        for (const { name } of fresh) shown.add(`${node} ${name}`);
        return {
          statement: statement && { file: statement.file, line: statement.line, text: code.quote(statement), note },
          values: fresh.map((each) => `${each.name} = ${each.value} (${originOf(each, run, code)})`),
        };
      }),
  }));
}

/** A reason, after the statements that computed the local variables of its condition the last time. */
function withOrigins(reason: Reason, node: number, run: RecordedRun, code: CodeOfRun): Reason[] {
  const end = run.record.steps.findLast((step) => step.node === node);
  const isNear = ({ statement }: Execution) =>
    statement.function === reason.statement?.function && !EFFECTS.blocking.test(code.textOf(statement));
  const origins =
    reason.statement && end ? originsOf(code, reason.statement, end).filter(isNear).slice(0, ORIGINS_MAX) : [];
  const lines = inReadingOrder(origins).map(({ statement, line }) => ({
    statement: { ...statement, line },
    readings: [],
  }));
  return [...lines, reason];
}

function originOf({ writer, declared, element }: Reading, run: RecordedRun, code: CodeOfRun): string {
  return declared ?? `${element === undefined ? '' : `${shownLine(element)} `}${writtenBy(writer, run, code)}`;
}

/** `set at 3,100 ms in raft.go:87`. */
function writtenBy({ event, site }: Writer, run: RecordedRun, code: CodeOfRun): string {
  const [step, statement] = [run.step(event), code.statementAt(site)];
  if (step === undefined || isFirstBoot(step)) return 'since the start';
  if (statement === undefined) return `set at ${timeOf(run, event)}`;
  const { firstLine = 0, lastLine = 0 } = code.code.functions[statement.function] ?? {};
  const ran = lastLine - firstLine < SETTER_LINES_MAX ? code.ranIn(step) : [];
  const position = ran.findLastIndex((each) => each.statement === statement);
  const caller = ran.slice(0, Math.max(0, position)).findLast(({ depth }) => depth < ran[position]!.depth);
  const places = [statement, caller?.statement].flatMap((each) =>
    each === undefined ? [] : shownLine(`${each.file}:${each.line}`).replace(/.*\//, ''),
  );
  return `set at ${timeOf(run, event)} in ${places.join(', called from ')}`;
}
