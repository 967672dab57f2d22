import { LineReader, ParseError } from 'porcupine-ts';
import { parseExactJson, Unexpected } from './exact-json.ts';
import { TimeLine } from './time-line.ts';

/** One operation of a file, and the line that tells it (from 1). */
export interface Lined<Operation> {
  readonly line: number;
  readonly operation: Operation;
}

/**
 * Reads a file of JSON objects, one per line, piece by piece. Empty lines, and those that begin with `#`, are skipped.
 *
 * @param parse makes an operation of an object, or throws a text: what was expected.
 */
export class JsonLinesParser<Operation> {
  readonly #reader: LineReader;
  readonly #operations: Lined<Operation>[] = [];

  constructor(parse: (line: JsonObject) => Operation) {
    const parseLine = lineParser(parse);
    this.#reader = new LineReader((text, line) => {
      const start = text.slice(0, START_LENGTH).trimStart();
      if (start === '' ? text.trim() === '' : start.startsWith('#')) return;
      this.#operations.push({ line, operation: parseLine(text, line) });
    });
  }

  /** @throws ParseError with the line and what was expected there. */
  push(chunk: string): void {
    this.#reader.push(chunk);
  }

  end(): Lined<Operation>[] {
    this.#reader.end();
    return this.#operations;
  }
}

export type JsonObject = Readonly<Record<string, unknown>>;

const START_LENGTH = 100;

/** Returns the function that makes an operation of the text of each object in one file. That function throws ParseError. */
export function lineParser<Operation>(
  parse: (line: JsonObject) => Operation,
): (text: string, line: number) => Operation {
  const times = new TimeLine();
  return (text, line) => {
    try {
      const value = parseExactJson(text);
      if (typeof value !== 'object' || value === null || Array.isArray(value)) throw new Unexpected('a JSON object');
      const members = value as Record<string, unknown>;
      for (const name of ['call', 'return']) if (name in members) members[name] = times.numberOf(members[name]);
      return parse(members);
    } catch (error) {
      if (error instanceof SyntaxError) throw new ParseError(line, 'a JSON object', text);
      if (error instanceof Unexpected) throw new ParseError(line, error.message, text);
      throw error;
    }
  };
}

export interface Interval {
  readonly client: string | number;
  readonly callAt: number;
  readonly returnAt: number | undefined;
}

/** The members that every line has: who, and from when to when. */
export function parseInterval(line: JsonObject): Interval {
  const { client, call, return: returned } = line;
  if (typeof client !== 'string' && typeof client !== 'number') throw new Unexpected('"client": a string or a number');
  if (typeof call !== 'number') throw new Unexpected('"call": a number, the time of the call');
  if (returned === undefined || returned === null) return { client, callAt: call, returnAt: undefined };
  if (typeof returned !== 'number' || returned < call) {
    throw new Unexpected('"return": a number, not before "call"; nothing when it never returned');
  }
  return { client, callAt: call, returnAt: returned };
}

/** @throws Unexpected for a member that is none of the known ones. */
export function refuseUnknown(line: JsonObject, known: readonly string[]): void {
  const unknown = Object.keys(line).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Unexpected(`no member ${JSON.stringify(unknown)} (known: ${known.join(', ')})`);
}
