import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { decodeText } from './decode-text.ts';
import { LabsError } from './errors.ts';
import { shownPath } from './paths.ts';
import { showNumber } from './show-number.ts';

const MB = 1_000_000;

/** The largest file of each kind, bytes. `docs/reference/limits.md` lists them. V8 has no text of more than 536 MB. */
export const INPUT_BYTES_MAX = {
  secret: 1 * MB,
  'source file': 5 * MB,
  config: 10 * MB,
  table: 50 * MB,
  'run file': 50 * MB,
  corpus: 200 * MB,
  'file of metadata': 500 * MB,
  'file of a class run': 530 * MB,
  history: 1_200 * MB,
  journal: 2_100 * MB,
} as const;

/** Brackets within each other. Parsers and checks recurse, and many more would overflow the stack. */
export const NESTING_MAX = 500;

const CHUNK_BYTES = 1 << 20;

/** A file is beyond a limit. Like a shortage of the machine, this is told in place of any error that it causes. */
export class BeyondLimit extends LabsError {
  constructor(path: string, reason: string) {
    super('input-too-large', `cannot read ${shownPath(path)}: ${reason}`, {
      hint: 'check that it is the right file; docs/reference/limits.md lists the limits',
    });
  }
}

/**
 * Reads a file that a user has brought, or a pipe. Nothing beyond the limit of its kind is read.
 *
 * @throws BeyondLimit, and any error of the file system.
 */
export function readInput(kind: keyof typeof INPUT_BYTES_MAX, path: string): Buffer {
  const bytesMax = INPUT_BYTES_MAX[kind];
  const fd = openSync(path, 'r');
  try {
    const { size } = fstatSync(fd);
    if (size > bytesMax) throw tooLarge(kind, path, showNumber(size));
    let bytes = Buffer.allocUnsafe(size + 1);
    for (let length = 0; ;) {
      // A pipe or a device has no size.
      if (length === bytes.length) bytes = Buffer.concat([bytes], Math.min(2 * length + CHUNK_BYTES, bytesMax + 1));
      const read = readSync(fd, bytes, length, bytes.length - length, null);
      if (read === 0) return bytes.subarray(0, length);
      length += read;
      if (length > bytesMax) throw tooLarge(kind, path, `more than ${showNumber(bytesMax)}`);
    }
  } finally {
    closeSync(fd);
  }
}

/**
 * Reads a file line by line, as {@link readInput} does, without holding all of it. Each line has its line feed, which only the
 * last one may lack.
 */
export function* readInputLines(kind: keyof typeof INPUT_BYTES_MAX, path: string): Generator<Buffer> {
  const bytesMax = INPUT_BYTES_MAX[kind];
  const fd = openSync(path, 'r');
  try {
    const { size } = fstatSync(fd);
    if (size > bytesMax) throw tooLarge(kind, path, showNumber(size));
    let begun: Buffer[] = [];
    for (let length = 0; ;) {
      const room = Buffer.allocUnsafe(CHUNK_BYTES);
      const chunk = room.subarray(0, readSync(fd, room));
      if (chunk.length === 0) break;
      length += chunk.length;
      if (length > bytesMax) throw tooLarge(kind, path, `more than ${showNumber(bytesMax)}`);
      let start = 0;
      for (let end = chunk.indexOf(0x0a) + 1; end > 0; end = chunk.indexOf(0x0a, start) + 1) {
        const rest = chunk.subarray(start, end);
        yield begun.length === 0 ? rest : Buffer.concat([...begun, rest]);
        [begun, start] = [[], end];
      }
      if (start < chunk.length) begun.push(chunk.subarray(start));
    }
    if (begun.length > 0) yield Buffer.concat(begun);
  } finally {
    closeSync(fd);
  }
}

function tooLarge(kind: keyof typeof INPUT_BYTES_MAX, path: string, size: string): BeyondLimit {
  const limit = showNumber(INPUT_BYTES_MAX[kind] / MB);
  return new BeyondLimit(path, `it has ${size} bytes, and a ${kind} may have at most ${limit} MB`);
}

/** Reads the text of a file in JSON, as {@link readInput} does, and checks its depth. */
export function readJsonText(kind: keyof typeof INPUT_BYTES_MAX, path: string): string {
  const text = decodeText(readInput(kind, path));
  const place = tooDeepAt(text);
  if (place === undefined) return text;
  throw new BeyondLimit(path, `line ${place.line}, column ${place.column}: ${TOO_DEEP}`);
}

export const TOO_DEEP = `brackets are nested more than ${NESTING_MAX} deep`;

/** The place in JSON or in code, from 1, of the first bracket that is nested too deeply; undefined if there is none. */
export function tooDeepAt(text: string): { line: number; column: number } | undefined {
  let depth = 0;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '"' || character === "'" || character === '`') at = endOfString(text, at);
    else if (character === '/' && text[at + 1] === '/') at = endAt(text, '\n', at);
    else if (character === '/' && text[at + 1] === '*') at = endAt(text, '*/', at + 2) + 1;
    else if (character === ')' || character === ']' || character === '}') depth = Math.max(0, depth - 1);
    else if ((character === '(' || character === '[' || character === '{') && ++depth > NESTING_MAX) {
      const lines = text.slice(0, at + 1).split('\n');
      return { line: lines.length, column: lines.at(-1)?.length ?? 0 };
    }
  }
  return undefined;
}

/** A quote in a regular expression begins no string, so only a template goes on beyond its line. */
function endOfString(text: string, start: number): number {
  const quote = text[start];
  let at = start + 1;
  while (at < text.length && text[at] !== quote && (quote === '`' || text[at] !== '\n'))
    at += text[at] === '\\' ? 2 : 1;
  return at;
}

function endAt(text: string, end: string, from: number): number {
  const at = text.indexOf(end, from);
  return at < 0 ? text.length : at;
}
