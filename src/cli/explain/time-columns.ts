import { showNumber } from '../../base/show-number.ts';

/** `2,100.3 ms #151  `, in columns. The number is the one that `--at` takes. */
export function timeColumns(rows: readonly { atMs: number; event?: number | undefined }[]): string[] {
  const widthOf = (texts: readonly string[]) => Math.max(...texts.map(({ length }) => length));
  const times = rows.map(({ atMs }) => `${showNumber(atMs)} ms`);
  const events = rows.map(({ event }) => (event === undefined ? '' : ` #${event}`));
  return times.map((time, row) => `${time.padStart(widthOf(times))}${events[row]?.padEnd(widthOf(events))}  `);
}
