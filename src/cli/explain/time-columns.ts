import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';

/** `2,100.3 ms #151  `, in columns. The number is the one that `--at` takes. */
function timeColumns(rows: readonly { atMs: number; event?: number | undefined }[]): string[] {
  const times = rows.map(({ atMs }) => `${showNumber(atMs)} ms`);
  const events = rows.map(({ event }) => (event === undefined ? '' : ` #${event}`));
  const [timeWidth, eventWidth] = [widthOf(times), widthOf(events)];
  return times.map((time, row) => `${time.padStart(timeWidth)}${events[row]?.padEnd(eventWidth)}  `);
}

/** The columns of time, event and node. */
export function headsOf(rows: readonly { atMs: number; who: string; event?: number | undefined }[]): string[] {
  const times = timeColumns(rows);
  const width = widthOf(rows.map(({ who }) => who));
  return rows.map(({ who }, row) => `${times[row]}${width === 0 ? '' : `${chalk.bold(who.padEnd(width))}  `}`);
}

function widthOf(texts: readonly string[]): number {
  return texts.reduce((widest, { length }) => Math.max(widest, length), 0);
}
