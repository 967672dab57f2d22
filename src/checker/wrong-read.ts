import { groupBy } from '../base/group-by.ts';
import type { KvOperation } from './kv-history.ts';

/**
 * What a read proves about the writes of its key.
 *
 * - `never-written`: no put and appends add up to the value.
 * - `twice`: the value has an append more often than it was called, or has it again after a put had replaced it.
 * - `twice-or-late`: the value has an append behind a put that was called after the append had returned.
 * - `missed`: the value lacks a write that had returned, and that no put can have replaced.
 */
export type WrongRead =
  | { kind: 'never-written'; read: KvOperation; write?: undefined }
  | { kind: 'twice' | 'twice-or-late' | 'missed'; read: KvOperation; write: KvOperation };

const NEVER = Number.POSITIVE_INFINITY;

/**
 * Splits the value of a read into the texts that were written, which need not be unique. Undefined if that proves nothing,
 * as when the value can be split in several ways.
 *
 * @param read a get, or an append that has returned the old value.
 */
export function wrongRead(operations: readonly KvOperation[], read: KvOperation): WrongRead | undefined {
  const history = operations.filter(({ input, callAt }) => input.key === read.input.key && callAt <= endOf(read));
  const [puts, appends] = [byText(history, 'put'), byText(history, 'append')];
  const split = (operation: KvOperation) => splitsOf(operation.output ?? '', puts, appends);
  const [texts, other] = split(read);
  if (texts === undefined) return { kind: 'never-written', read };
  if (other !== undefined) return undefined;

  const [first = ''] = texts;
  const mayLackPut = first === '' || appends.has(first);
  const bases = [...new Set([first, ...(mayLackPut ? [''] : [])])].flatMap((text) => puts.get(text) ?? []);
  const shown = groupBy(texts, (text) => text);
  const timesShown = (text: string) => shown.get(text)?.length ?? 0;
  const timesAppended = (text: string) => timesShown(text) - Number(text === first && puts.has(first));
  const precedesBases = (operation: KvOperation) => !mayLackPut && bases.every((put) => precedes(operation, put));
  const lastOf = (alike: readonly KvOperation[]) => alike[alike.length - 1]!;

  const repeated = [...appends].find(([text, alike]) => timesAppended(text) > alike.length);
  if (repeated) return { kind: 'twice', read, write: lastOf(repeated[1]) };

  const early = [...appends].find(([text, alike]) => timesAppended(text) > 0 && alike.every(precedesBases));
  if (early) {
    const [text, alike] = early;
    const shows = (get: KvOperation) => {
      const splits = get.output?.includes(text) ? split(get) : [];
      return splits.length === 1 && splits[0]!.includes(text);
    };
    const wasSeen = alike.length === 1 && !puts.has(text) && history.filter(precedesBases).some(shows);
    return { kind: wasSeen ? 'twice' : 'twice-or-late', read, write: lastOf(alike) };
  }

  const isDue = (write: KvOperation) => precedes(write, read) && bases.every((put) => precedes(put, write));
  const lacking = [...appends].filter(([text, alike]) => text !== '' && alike.filter(isDue).length > timesShown(text));
  const write = [...puts, ...lacking].flatMap(([, alike]) => alike).findLast(isDue);
  return write && { kind: 'missed', read, write };
}

/** Had the first operation returned when the second one was called? */
export function precedes(first: KvOperation, second: KvOperation): boolean {
  return endOf(first) < second.callAt;
}

export function endOf({ returnAt = NEVER }: KvOperation): number {
  return returnAt;
}

type Writes = ReadonlyMap<string, KvOperation[]>;

function byText(history: readonly KvOperation[], op: 'put' | 'append'): Writes {
  const writes = history.filter(({ input }) => input.op === op);
  return groupBy(writes, ({ input }) => (input.op === 'get' ? '' : input.value));
}

/** A text of a value, and the texts before it. */
interface Piece {
  text: string;
  before: Piece | undefined;
}

/** At most two of the ways in which a value is the text of a put or of an append, followed by texts of appends. */
function splitsOf(value: string, puts: Writes, appends: Writes): string[][] {
  const lengths = [...new Set([...puts.keys(), ...appends.keys()].map(({ length }) => length))].filter(Boolean);
  const endingAt = new Map<number, (Piece | undefined)[]>([[0, [undefined]]]);
  for (let start = 0; start < value.length; start++) {
    const ways = endingAt.get(start) ?? [];
    for (const length of ways.length > 0 ? lengths : []) {
      const text = value.slice(start, start + length);
      if (text.length < length || !(appends.has(text) || (start === 0 && puts.has(text)))) continue;
      const known = endingAt.get(start + length) ?? [];
      endingAt.set(start + length, [...known, ...ways.map((before) => ({ text, before }))].slice(0, 2));
    }
  }
  return (endingAt.get(value.length) ?? []).map((last) => {
    const texts: string[] = [];
    for (let piece = last; piece !== undefined; piece = piece.before) texts.push(piece.text);
    return texts.reverse();
  });
}
