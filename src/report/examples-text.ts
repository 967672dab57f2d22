import { windowColumns } from '../base/window-columns.ts';

/** A command line, and what it is for. */
export type Example = readonly [line: string, purpose: string];

/** Command lines with comments: beside them if there is room, else above them. */
export function examplesText(examples: readonly Example[]): string {
  const width = Math.max(...examples.map(([line]) => line.length));
  const beside = examples.map(([line, purpose]) => `  ${line.padEnd(width)}  # ${purpose}`);
  const fits = beside.every(({ length }) => length <= (windowColumns() ?? Number.POSITIVE_INFINITY));
  return (fits ? beside : examples.map(([line, purpose]) => `  # ${purpose}\n  ${line}`)).join('\n');
}
