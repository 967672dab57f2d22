import { isDeeper } from '../../../base/is-deeper.ts';

/** The content of a message. @see Maelstrom's protocol.md */
export interface Body {
  type?: unknown;
  [field: string]: unknown;
}

/** One line of a node's standard input or output. */
export interface Message {
  src: string;
  dest: string;
  body: Body;
}

/** Codes of Maelstrom's errors that the services use. */
export const ERROR = { notSupported: 10, missingKey: 20, wrongValue: 22 } as const;

/** Codes which say that a request had no effect. Timeouts, crashes and codes of one's own leave that open. */
export const DEFINITE_ERRORS: readonly unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

/** Fields that every body may have besides its content. */
export const ENVELOPE: readonly string[] = ['type', 'msg_id', 'in_reply_to'];

/**
 * Begins a text that stands for a number which JavaScript would change: a whole number with more digits than it holds,
 * or `1.0`, which for Maelstrom is not `1`.
 */
export const LONG_NUMBER = '\u0001';

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
/** Lists and objects within each other. Deeper ones would overflow the stack of whoever compares or writes them. */
const DEPTH_MAX = 200;

/** Finds all numbers that need {@link LONG_NUMBER}, and a few others. */
const ODD_NUMBER = /\d{16}|[:,[]\s*-?\d+(?:\.0|(?:\.\d+)?[eE])/;

/** Reads a line; undefined when it is no message. */
export function parseMessage(line: string): Message | undefined {
  return messageOf(parseLine(line));
}

export function messageOf({ src, dest, body }: Record<string, unknown> = {}): Message | undefined {
  return typeof src === 'string' && typeof dest === 'string' && isObject(body) ? { src, dest, body } : undefined;
}

/** Reads a line of JSON; undefined when it is no object. Numbers may have 64 bits, as ids made of the time do. */
export function parseLine(line: string): Record<string, unknown> | undefined {
  let value: unknown;
  try {
    value = JSON.parse(line);
    if (ODD_NUMBER.test(line)) value = JSON.parse(line.replace(STRING_OR_NUMBER, markLongNumber));
  } catch {
    return undefined;
  }
  return isObject(value) && !(line.length > 2 * DEPTH_MAX && isDeeper(value, DEPTH_MAX)) ? value : undefined;
}

function markLongNumber(token: string): string {
  const isExact = Number.isSafeInteger(Number(token));
  if (/^-?\d+$/.test(token)) return isExact ? token : JSON.stringify(LONG_NUMBER + token);
  return isExact ? JSON.stringify(`${LONG_NUMBER}${Number(token)}.0`) : token;
}

/** True for an integer as Maelstrom reads it. */
export function isInteger(value: unknown): boolean {
  return (
    Number.isSafeInteger(value) || (typeof value === 'string' && value.startsWith(LONG_NUMBER) && !value.includes('.'))
  );
}

/** JSON with the long numbers that {@link parseLine} has read. */
export function writeExactly(value: unknown): string {
  const json = JSON.stringify(value ?? null);
  return json.includes('\\') ? json.replace(/"\\u0001(-?\d{16,}|-?\d+\.0)"/g, '$1') : json;
}

/** A text that is equal for equal values, whatever the order of their fields. */
export function identityOf(value: unknown): string {
  if (Number.isFinite(value)) return String(value);
  if (Array.isArray(value)) return `[${value.map(identityOf)}]`;
  if (!isObject(value)) return JSON.stringify(value ?? null);
  const names = Object.keys(value).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${identityOf(value[name])}`)}}`;
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Many programs answer 0 or -1 for a key without a value. Clients write neither, and Maelstrom's checker does not mind. */
export function isNothing(value: unknown): boolean {
  return value === null || value === 0 || value === -1;
}
