import chalk from 'chalk';
import { describeWaits } from '../../failures/diagnose/stall/describe-waits.ts';
import type { ExplainedWait } from '../../failures/diagnose/stall/explain-stall.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import type { RecordedRun } from '../../failures/record/recorded-run.ts';
import { hanging } from './format-code.ts';

/** The lines about the waits of a run that hangs; none for any other run. */
export function formatStall(waits: readonly ExplainedWait[], run: RecordedRun, code: CodeOfRun): string[] {
  const lines = describeWaits(waits, run, code).flatMap(({ text, reasons }) => [
    hanging('  ', text),
    ...reasons.flatMap(({ statement: at, values }) => [
      ...(at === undefined ? [] : [hanging('    ', `${at.file}:${at.line}: ${at.text}${at.note && ` → ${at.note}`}`)]),
      ...(values.length === 0 ? [] : [chalk.cyan(hanging('      ', values.join(', ')))]),
    ]),
  ]);
  return lines.length === 0 ? [] : [chalk.bold('Still waiting at the end:'), ...lines, ''];
}
