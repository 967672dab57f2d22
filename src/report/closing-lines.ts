import type { ChalkInstance } from 'chalk';
import type { Paragraph } from '../base/fit-screen.ts';
import { showNumber } from '../base/show-number.ts';
import { layOut, wrapText } from '../base/wrap-text.ts';
import type { PartReport, ReportDocument, TestReport } from './document.ts';
import { judge } from './judgement.ts';
import type { Terminal } from './test-line.ts';
import { testName } from './test-name.ts';

/** A command that the report recommends. */
export interface NextStep {
  command: string;
  purpose: string;
}

/** True if there are no points, or all belong to tests of ours that could not run. A score of 0 would then say nothing about the code. */
export function lacksScore(parts: readonly PartReport[]): boolean {
  const scored = parts.flatMap(({ tests }) => tests.filter(({ points }) => points > 0));
  return scored.every(({ skipReason }) => skipReason === 'no-port');
}

/** The last line of a report for people. Scripts read it from a pipe, so its form never changes. */
export function tallyLine(document: ReportDocument, paint: ChalkInstance, terminal?: Terminal): string {
  const { passed, failed, skipped } = judge(document).tally;
  const { earned, points } = document.summary;
  const sums = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
  const counts = (failed > 0 ? paint.red : skipped > 0 ? paint.yellow : paint.green)(sums);
  if (terminal !== undefined && lacksScore(document.parts)) return counts;
  return `${counts}   ${showNumber(earned)} of ${showNumber(points)} points`;
}

export function nextLines(steps: readonly NextStep[], paint: ChalkInstance, terminal: Terminal | undefined): string[] {
  return steps.map(({ command, purpose }, at) => {
    const typed = `${at === 0 ? 'next:' : 'or:  '} ${asTyped(command, terminal)}`;
    return layOut(`${paint.bold(typed)}   ${paint.dim(`# ${purpose}`)}`, terminal?.columns);
  });
}

/** A line that comes right after the verdict in importance, and is shown whole or not at all. */
export function whole(text: string): Paragraph {
  return { head: '', text, rank: 'seen', rowsMax: Number.POSITIVE_INFINITY };
}

/** The warning that the course's tester passes a test only by luck. */
export function luckText(run: TestReport, paint: ChalkInstance, terminal?: Terminal): string[] {
  const { luck, portOf } = run;
  if (luck === undefined) return [];
  const { failing, seeds, replay } = luck;
  const sentence = `${portOf ? 'our version of ' : ''}${testName(run)} passed by luck: the course’s checks fail in ${failing.length} of ${seeds} more seeds`;
  const heading = paint.yellow.bold(wrapText('', sentence, terminal?.columns));
  return [`${heading}\n  ${paint.dim('replay'.padEnd(10))} ${asTyped(replay, terminal)}`];
}

/** A command as it is typed in this terminal. The version of Go matters only on another machine. */
export function asTyped(command: string, terminal: Terminal | undefined): string {
  if (terminal === undefined) return command;
  return command.replace(/^labs/, () => terminal.labs).replace(/ --go \S+$/, '');
}
