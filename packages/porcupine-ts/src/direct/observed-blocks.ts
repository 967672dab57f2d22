import type { Finding } from '../verdict/finding.ts';
import type { Block } from './block.ts';
import {
  duplicated,
  forkOrTorn,
  outOfOrder,
  phantomOrTorn,
  putInside,
  type Sighting,
  shownBehindTwoPuts,
} from './findings.ts';
import type { TextHistory } from './text-history.ts';

/** The blocks of a history; a finding when what the gets show contradicts itself, or real time within a block. */
export function observedBlocks(history: TextHistory): Block[] | Finding {
  const { count, kinds, returnAt } = history;
  const gets = getsByHead(history);
  if ('rule' in gets) return gets;
  const isShown = new Uint8Array(count + 1);
  const blocks: Block[] = [];
  for (const head of gets.keys()) {
    const operations = operationsOf(history, head, gets, isShown);
    if ('rule' in operations) return operations;
    const block = blockOf(history, operations);
    if ('rule' in block) return block;
    blocks.push(block);
  }
  for (let write = 0; write < count; write++) {
    if (isShown[write] === 1 || (kinds[write] !== 'put' && kinds[write] !== 'append')) continue;
    // A pending write that nobody saw did not happen.
    if (returnAt[write] !== Number.POSITIVE_INFINITY) blocks.push(blockOf(history, [write]) as Block);
  }
  return blocks;
}

/** The gets whose value begins with the text of each put, in the order of their calls. */
function getsByHead(history: TextHistory): Map<number, number[]> | Finding {
  const { count, kinds, texts, written } = history;
  const gets = new Map<number, number[]>();
  for (let get = 0; get < count; get++) {
    if (kinds[get] !== 'get') continue;
    const text = texts[get]!;
    const puts = written.putsAt(text, 0);
    // A value that begins with an append was empty before it.
    const isAppended = puts.length === 0 && written.appendsAt(text, 0).length > 0;
    const head = likeliestHead(history, get, isAppended ? written.putsAt('', 0) : puts);
    if (head === undefined) return phantomOrTorn(history, get, 0);
    const others = gets.get(head);
    if (others === undefined) gets.set(head, [get]);
    else others.push(get);
  }
  return gets;
}

/** Of several puts of one text, the last one that was called before the get returned. */
function likeliestHead({ callAt, returnAt }: TextHistory, get: number, puts: readonly number[]): number | undefined {
  let low = 1;
  let high = puts.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (callAt[puts[middle]!]! <= returnAt[get]!) low = middle + 1;
    else high = middle;
  }
  return puts[low - 1];
}

/** Of several appends of one text, the first one that no get has shown yet and that may be behind the block's put. */
function likeliestAppend(
  { callAt, returnAt }: TextHistory,
  head: number,
  appends: readonly number[],
  isShown: Uint8Array,
): number | undefined {
  if (appends.length === 1) return isShown[appends[0]!] === 0 ? appends[0] : undefined;
  const left = appends.filter((append) => isShown[append] === 0);
  return left.find((append) => returnAt[append]! >= callAt[head]!) ?? left[0];
}

/** The put, and each append that the longest value shows, followed by the gets whose value ends there. */
function operationsOf(
  history: TextHistory,
  head: number,
  getsOf: ReadonlyMap<number, readonly number[]>,
  isShown: Uint8Array,
): number[] | Finding {
  const { texts, written } = history;
  const gets = getsOf.get(head)!;
  const start = texts[head]!.length;
  const longest = gets.reduce((best, get) => (texts[get]!.length > texts[best]!.length ? get : best));
  const whole = texts[longest]!;
  isShown[head] = 1;
  // Nothing was appended, as in every block of a register.
  if (whole.length === start) return [head].concat(gets);
  const endingAt = new Map<number, number[]>([[start, []]]);
  const appends: number[] = [];
  for (let at = start; at < whole.length;) {
    const alike = written.appendsAt(whole, at);
    if (alike.length === 0) {
      const [put] = written.putsAt(whole, at);
      return put === undefined ? phantomOrTorn(history, longest, at) : putInside(history, longest, put);
    }
    const append = likeliestAppend(history, head, alike, isShown);
    if (append === undefined) {
      const shown = alike[0]!;
      if (appends.includes(shown)) return duplicated(shown, longest);
      return shownBehindTwoPuts(history, shown, firstSightings(history, getsOf, shown));
    }
    isShown[append] = 1;
    appends.push(append);
    at += texts[append]!.length;
    endingAt.set(at, []);
  }
  for (const get of gets) {
    const text = texts[get]!;
    const ending = endingAt.get(text.length);
    if (ending === undefined || whole.slice(0, text.length) !== text) return forkOrTorn(history, longest, get, start);
    ending.push(get);
  }
  const operations = [head, ...endingAt.get(start)!];
  let at = start;
  for (const append of appends) {
    at += texts[append]!.length;
    operations.push(append, ...endingAt.get(at)!);
  }
  return operations;
}

/** For the first two puts behind which an append is shown, the get that returned it first. */
function firstSightings(
  { texts, returnAt }: TextHistory,
  getsOf: ReadonlyMap<number, readonly number[]>,
  append: number,
): [Sighting, Sighting] {
  const text = texts[append]!;
  // The terminator before the text tells "1;" from "11;".
  const shows = (get: number): boolean => texts[get]!.startsWith(text) || texts[get]!.includes(text.at(-1) + text);
  const sightings = [...getsOf].flatMap(([head, gets]) => {
    const [get] = gets.filter(shows).sort((a, b) => returnAt[a]! - returnAt[b]!);
    return get === undefined ? [] : [{ head, get }];
  });
  // If the text was appended several times, one put may have all sightings. Such a finding is never reported.
  return [sightings[0]!, sightings[1] ?? sightings[0]!];
}

/** Operations in their order as a block; a finding when one had returned before one ahead of it was called. */
function blockOf(history: TextHistory, operations: readonly number[]): Block | Finding {
  const { callAt, returnAt } = history;
  const head = operations[0]!;
  let returned = head;
  let called = head;
  for (const operation of operations) {
    if (returnAt[operation]! < callAt[called]!)
      return outOfOrder(history, { early: called, late: operation, longestGet: operations.at(-1)! });
    if (callAt[operation]! > callAt[called]!) called = operation;
    if (returnAt[operation]! < returnAt[returned]!) returned = operation;
  }
  return { head, operations, returned, minReturn: returnAt[returned]!, called, maxCall: callAt[called]! };
}
