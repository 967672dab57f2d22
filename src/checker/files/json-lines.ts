import leven from 'leven';
import { LineReader, type Operation, ParseError } from 'porcupine-ts';
import type { SharedObject } from '../objects.ts';
import { parseExactJson, Unexpected } from './exact-json.ts';
import { isMap } from './jepsen-values.ts';
import { OuterMaps } from './outer-maps.ts';

/** One operation of a file, and the line that tells it (from 1). */
export interface Lined<Operation> {
  readonly line: number;
  readonly operation: Operation;
}

/** Times count from a multiple of this, so that they keep their last digits. */
const ORIGIN_STEP = 10n ** 15n;
const LONG_INTEGER = /^-?\d{16,}$/;

const OBJECT_LINE_MEMBERS = ['client', 'call', 'return', 'input', 'output'];

export type JsonObject = Readonly<Record<string, unknown>>;

const START_LENGTH = 100;

/**
 * Reads JSON objects piece by piece: one list of them, or one per line. Empty lines, and those that begin with `#`, are skipped.
 *
 * @param start the beginning of the text, which tells its form.
 * @param parse makes an operation of an object, or throws {@link Unexpected}.
 */
export function jsonOperations<Operation>(
  start: string,
  parse: (line: JsonObject) => Operation,
): { push(chunk: string): void; end(): Lined<Operation>[] } {
  const operations: Lined<Operation>[] = [];
  const times = new TimeLine();
  const onObject = (text: string, line: number): void => {
    try {
      const value = parseExactJson(text);
      if (!isMap(value)) throw new Unexpected('a JSON object');
      for (const name of ['call', 'return']) if (name in value) value[name] = times.numberOf(value[name]);
      operations.push({ line, operation: parse(value) });
    } catch (error) {
      if (error instanceof SyntaxError) throw new ParseError(line, 'a JSON object', text);
      if (error instanceof Unexpected) throw new ParseError(line, error.message, text);
      throw error;
    }
  };
  const onLine = (text: string, line: number): void => {
    const first = text.slice(0, START_LENGTH).trimStart();
    if (first === '' ? text.trim() !== '' : !first.startsWith('#')) onObject(text, line);
  };
  const objects = start.trimStart().startsWith('[') ? new OuterMaps('a JSON object', onObject) : new LineReader(onLine);
  return {
    push: (chunk) => objects.push(chunk),
    end() {
      objects.end();
      return operations;
    },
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

/**
 * Makes numbers of the times in a history, and keeps their order. Nanoseconds since 1970 have 19 digits, which a JavaScript
 * number would round: operations that follow each other would seem to overlap.
 */
class TimeLine {
  /** The first time decides it. */
  #origin: bigint | undefined;
  /** The times that were rounded all the same, such as the largest int64 in place of "never", by their numbers. */
  readonly #rounded = new Map<number, bigint>();

  /**
   * @param time as `parseExactJson` gives it. Anything but a number is returned as it is.
   * @throws Unexpected for a time that cannot be told from another one.
   */
  numberOf(time: unknown): unknown {
    const isLong = typeof time === 'string' && LONG_INTEGER.test(time);
    if (!isLong && typeof time !== 'number') return time;
    this.#origin ??= isLong ? (BigInt(time) / ORIGIN_STEP) * ORIGIN_STEP : 0n;
    if (!isLong && this.#origin === 0n) return time;
    if (!isLong && !Number.isInteger(time))
      throw new Unexpected(`a whole number as the time, like the first one, in place of ${time}`);
    const exact = BigInt(time) - this.#origin;
    const number = Number(exact);
    if (Number.isSafeInteger(number)) return number;
    if ((this.#rounded.get(number) ?? exact) !== exact)
      throw new Unexpected(`a time within 2^53 of the first one, in place of ${time}`);
    this.#rounded.set(number, exact);
    return number;
  }
}

/** An operation on a shared object: `docs/reference/check.md` describes the form. */
export function objectLineParser({ id, input, output, example }: SharedObject, others: OtherMembers) {
  return (line: JsonObject): Operation<unknown, unknown> => {
    others.note(line, OBJECT_LINE_MEMBERS);
    const { client, callAt, returnAt } = parseInterval(line);
    const called = input.safeParse(line.input);
    if (!called.success) throw new Unexpected(`"input" and "output" of a ${id}: ${example}`);
    const returned = output.safeParse(line.output);
    if (!returned.success) throw new Unexpected(`"output" of a ${id}: ${example}`);
    return { clientId: client, input: called.data, output: returned.data, callAt, returnAt };
  };
}
