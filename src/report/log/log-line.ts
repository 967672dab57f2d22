import type { ChalkInstance } from 'chalk';
import { textWidth } from '../../base/text-width.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { LogEntry } from '../../testkit/lab-test/observed-run/log-entry.ts';
import { LOG_MARKS, repeatsText } from './log-view.ts';

/** Red and yellow belong to mistakes and faults. */
const NODE_COLOURS = ['cyan', 'green', 'magenta', 'blueBright', 'cyanBright', 'greenBright', 'magentaBright'] as const;

const STYLES = { fault: 'yellow', before: 'bold', origin: 'yellow', mistake: 'red', consequence: 'bold' } as const;

/** An entry of a log for a terminal, with a colour for each node. */
export function logLine(entry: LogEntry, paint: ChalkInstance, columns: number | undefined): string {
  const { kind, atMs, who, text } = entry;
  const styled = (words: string) => (kind === 'print' ? words : paint[STYLES[kind]](words));
  const colour = NODE_COLOURS[Number(/\d+$/.exec(who)?.[0]) % NODE_COLOURS.length] ?? 'bold';
  const name = kind === 'fault' ? styled('tester    ') : who && `${paint[colour](who)}  `;
  const head = `${styled(LOG_MARKS[kind])}${`${atMs.toFixed(1)} ms`.padStart(11)}  ${name}`;
  const words = wrapText(head, styled(text), columns);
  if (entry.repeats === undefined) return words;
  const note = repeatsText(entry);
  const fits = columns === undefined || textWidth(`${words.split('\n').at(-1)} ${note}`) <= columns;
  return `${words}${fits ? ' ' : '\n'.padEnd(textWidth(head) + 1)}${paint.dim(note)}`;
}
