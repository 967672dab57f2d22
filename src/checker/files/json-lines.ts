import leven from 'leven';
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

/**
 * The members of a file's objects that mean nothing to labs, such as a recorder's `node`. They are ignored, unless they may
 * stand for a member that is absent: an operation without its `return` or its result fits nearly every order.
 */
export class OtherMembers {
  readonly names = new Set<string>();
  readonly #seen = new Set<string>();

  /**
   * @param lacksResult true for a read that has returned without a value.
   * @throws Unexpected for a member that seems to be a known one.
   */
  note(object: JsonObject, known: readonly string[], lacksResult = false): void {
    for (const name of Object.keys(object)) {
      if (known.includes(name)) this.#seen.add(name);
      else if (lacksResult || known.some((meant) => !(meant in object) && isMisspelt(name, meant)))
        throw new Unexpected(`no member ${JSON.stringify(name)} (known: ${known.join(', ')})`);
      else if (this.names.size < OTHER_NAMES_MAX) this.names.add(name);
    }
  }

  /** Those of the given members that no object has, if others may stand for them. */
  replaced(wanted: readonly string[]): string[] {
    return this.names.size === 0 ? [] : wanted.filter((name) => !this.#seen.has(name));
  }
}

const OTHER_NAMES_MAX = 10;

function isMisspelt(name: string, meant: string): boolean {
  const lower = name.toLowerCase();
  if (lower === meant) return true;
  if (meant.length < 4 || Math.abs(lower.length - meant.length) > 2) return false;
  return leven(lower, meant) <= (meant.length > 5 ? 2 : 1) || [...lower].sort().join() === [...meant].sort().join();
}
