import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import { windowColumns } from '../../base/window-columns.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { fieldsOf } from '../../failures/own-code/variable.ts';
import { describeStep } from '../../failures/record/describe-step.ts';
import type { Line } from '../../failures/slice/suspect.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { ValueWords } from '../questions/writes.ts';

const VARIABLES_MAX = 60;
/** Values are cut as for a window of this width where there is none. */
const PIPE_COLUMNS = 140;

/** A line of the terminal, wrapped under its beginning. The text may be a student's. */
export function hanging(start: string, text: string, charsMax: number = 400): string {
  return wrapText(
    start,
    shownText(text, charsMax)
      .replaceAll(/\s*[\t\n]\s*/g, ' ')
      .trim(),
    windowColumns(),
  );
}

/** `event 2,620, 21,493.4 ms: server 4 applies index 15`. The number can be copied into `--at`. */
export function headOf(run: RecordedRun, step: RecordedStep): string {
  return `event ${step.event}, ${showNumber(step.atMs)} ms: ${run.name(step.node)} ${describeStep(run, step).text}`;
}

export function placeOf({ file, line }: Line): string {
  return shownLine(`${file}:${line}`);
}

/** Names a line as `raft.go:12`. */
export type NameLine = (line: Line) => string;

/** Names lines without the folders that all files of the run share. */
export function shortNames(files: readonly string[]): NameLine {
  const folders = files[0]?.match(/[^/\\]*[/\\]/g) ?? [];
  while (!files.every((file) => file.startsWith(folders.join('')))) folders.pop();
  const shared = folders.join('');
  return ({ file, line }) => placeOf({ file: file.startsWith(shared) ? file.slice(shared.length) : file, line });
}

/** `raft.go:12: if ok { → yes` */
export function quoteOf(line: Line & { text: string; note?: string | undefined }, name: NameLine): string {
  return `${name(line)}: ${line.text}${line.note ? ` → ${line.note}` : ''}`;
}

/** The variables of a node after an event. Those that the event has changed have a mark. */
export function formatVariables(code: CodeOfRun, { node, event }: Pick<RecordedStep, 'node' | 'event'>): string[] {
  const fields = fieldsOf(code.variables.at(node, event));
  const shown = fields.map(([path, part]) => [shownLine(showPath(path), 40), part, path] as const);
  const words = new ValueWords(code);
  const columns = windowColumns() ?? PIPE_COLUMNS;
  const widest = Math.min(Math.max(0, ...shown.map(([name]) => name.length)), Math.floor(columns / 3));
  const chars = columns - widest - 20;
  const lines = shown.slice(0, VARIABLES_MAX).map(([name, variable, path]) => {
    const value = words.show(path, variable, chars);
    const isChanged = variable.writer.event === event;
    const line = hanging(`${isChanged ? '*' : ' '} ${name.padEnd(widest)}  `, value);
    return isChanged ? chalk.cyan(line) : line;
  });
  return [...lines, ...(shown.length > VARIABLES_MAX ? [`  … and ${shown.length - VARIABLES_MAX} more`] : [])];
}

/** The last recorded variables of a node. */
export function formatLastState(code: CodeOfRun, run: RecordedRun, node: number): string[] {
  const event = (run.record.code?.fullAt ?? Number.POSITIVE_INFINITY) - 1;
  if (!code.variables.at(node, event).parts?.size) return [];
  const { isUp } = run.statusAt(node, event);
  return [
    '',
    chalk.bold(`${run.name(node)}${isUp ? '' : ', when it stopped'}`),
    ...formatVariables(code, { node, event }),
  ];
}
