import { firstNames } from '../../../base/first-names.ts';
import { showNumber } from '../../../base/show-number.ts';
import { shownLine } from '../../../base/shown-text.ts';
import { type Body, ENVELOPE, isObject, LONG_NUMBER } from '../observed-run/maelstrom-message.ts';

const ITEMS_MAX = 4;
const TEXT_CHARS_MAX = 60;
const CONTENT_CHARS_MAX = 100;

/** A message for a sentence: `gossip (messages 3, 4)`. */
export function formatBody(body: Body): string {
  const fields = Object.entries(body).filter(([name]) => !ENVELOPE.includes(name));
  const content = fields.map(([name, value]) => (name === body.type ? '' : `${name} `) + formatValue(value)).join('; ');
  return content === '' ? typeOf(body) : `${typeOf(body)} (${shownLine(content, CONTENT_CHARS_MAX)})`;
}

export function typeOf({ type }: Body): string {
  return typeof type === 'string' && type !== '' ? shownLine(type, TEXT_CHARS_MAX) : 'a message';
}

/** A value without the brackets of JSON: `3, 4`, `r 1 null, w 1 6`. */
export function formatValue(value: unknown, separator = ', '): string {
  if (typeof value === 'string') {
    const text = shownLine(value.replace(LONG_NUMBER, ''), TEXT_CHARS_MAX);
    return value.startsWith(LONG_NUMBER) || /^[a-z]+\d*$/.test(value) ? text : `"${text}"`;
  }
  if (!Array.isArray(value) && !isObject(value)) return String(value);
  const items = Array.isArray(value)
    ? value.map((item) => formatValue(item, ' '))
    : Object.entries(value).map(([name, item]) => `${shownLine(name, TEXT_CHARS_MAX)}: ${formatValue(item)}`);
  return items.length === 0 ? 'none' : firstNames(items, ITEMS_MAX).join(separator);
}

export function formatTime(ms: number): string {
  return `${showNumber(ms, 0)} ms`;
}

/** Figures of a broadcast, or the limits below which they must stay. */
export interface Figures {
  messagesPerOp: number;
  medianMs: number;
  maximumMs: number;
}

export function formatFigures({ messagesPerOp, medianMs, maximumMs }: Figures): string {
  return `${formatCost(messagesPerOp)}, median latency ${formatTime(medianMs)}, maximum ${formatTime(maximumMs)}`;
}

export function formatCost(messagesPerOp: number): string {
  return `${showNumber(messagesPerOp)} messages per operation`;
}
