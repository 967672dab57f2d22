import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';

/** The columns of time, event and node: `2,100.3 ms #151  server 2  `. The number is the one that `--at` takes. */
export function headsOf(rows: readonly { atMs: number; who: string; event?: number | undefined }[]): string[] {
  const times = rows.map(({ atMs }) => `${showNumber(atMs)} ms`);
  const events = rows.map(({ event }) => (event === undefined ? '' : ` #${event}`));
  const [timeWidth, eventWidth, width] = [widthOf(times), widthOf(events), widthOf(rows.map(({ who }) => who))];
  return rows.map(({ who }, row) => {
    const moment = `${times[row]?.padStart(timeWidth)}${events[row]?.padEnd(eventWidth)}  `;
    return width === 0 ? moment : `${moment}${chalk.bold(who.padEnd(width))}  `;
  });
}

function widthOf(texts: readonly string[]): number {
  return texts.reduce((widest, { length }) => Math.max(widest, length), 0);
}
