import type { Finding, Label, Rule } from '../verdict/finding.ts';
import type { Block } from './block.ts';
import type { TextHistory } from './text-history.ts';

function finding(rule: Rule, culprits: readonly number[], sentence: (label: Label) => string): Finding {
  return { rule, culprits, sentence };
}

/** A get shows something at `at` that nobody wrote. */
export function phantomOrTorn(history: TextHistory, get: number, at: number): Finding {
  if (!history.isText)
    return finding('phantom', [get], (label) => `${label(get)} returned a value that nobody had written`);
  const rest = history.texts[get]!.slice(at);
  const where = at === 0 ? '' : ` behind its first ${at} characters`;
  if (history.written.isFragment(rest)) {
    return finding('torn', [get], (label) => `${label(get)} returned only a part of a written value${where}`);
  }
  return finding(
    'phantom',
    [get],
    (label) => `${label(get)} returned ${quote(rest)}${where}, which nobody had written`,
  );
}

/** Two gets that begin with one put differ before the shorter one ends, or the shorter one ends within a text. */
export function forkOrTorn(history: TextHistory, a: number, b: number, from: number): Finding {
  const { texts, written } = history;
  for (let at = from; at < texts[b]!.length;) {
    const writerA = written.writesAt(texts[a]!, at)[0]!;
    const writerB = written.writesAt(texts[b]!, at)[0];
    if (writerB === undefined) return phantomOrTorn(history, b, at);
    if (writerA !== writerB) {
      const appends = [writerA, writerB].filter((writer) => history.kinds[writer] === 'append');
      const where = at === 0 ? 'first:' : 'next: after the same beginning,';
      return finding(
        'fork',
        [...appends, a, b],
        (label) =>
          `two gets disagree on which write came ${where} ${label(a)} shows ` +
          `${quote(texts[writerA]!)} where ${label(b)} shows ${quote(texts[writerB]!)}` +
          hiddenDifference(texts[writerA]!, texts[writerB]!),
      );
    }
    at += texts[writerA]!.length;
  }
  return finding('torn', [b], (label) => `${label(b)} returned only a part of a written value`);
}

export function putInside({ texts, count }: TextHistory, get: number, put: number): Finding {
  return finding(
    'put-inside',
    put === count ? [get] : [put, get],
    (label) =>
      `${label(get)} shows ${quote(texts[put]!)} behind older text, but it was written by a put, ` +
      'which replaces the value',
  );
}

/** A get's value has the text of an append a second time. */
export function duplicated(append: number, get: number): Finding {
  return finding(
    'dup',
    [append, get],
    (label) => `${label(append)} took effect more than once: ${label(get)} shows it again`,
  );
}

/** A get, and the put with whose text its value begins. */
export interface Sighting {
  readonly head: number;
  readonly get: number;
}

/**
 * Two gets show one append behind different puts. It took effect twice if the second put was called after the first get
 * had returned. Otherwise the history does not tell: `"a;b;"` followed by `"b;"` may just have lost its beginning.
 */
export function shownBehindTwoPuts(
  { callAt, returnAt }: TextHistory,
  append: number,
  sightings: readonly [Sighting, Sighting],
): Finding {
  const [a, b] = sightings;
  const [first, second] = returnAt[a.get]! <= returnAt[b.get]! ? [a, b] : [b, a];
  if (returnAt[first.get]! < callAt[second.head]!) {
    return finding(
      'dup',
      [append, second.get],
      (label) =>
        `${label(append)} took effect more than once: ${label(first.get)} had shown it before ${label(second.head)} was called, ` +
        `and ${label(second.get)} shows it again behind that put`,
    );
  }
  return finding(
    'fork',
    [append, first.get, second.get],
    (label) =>
      `two gets disagree on what came before ${label(append)}: ${label(first.get)} and ${label(second.get)} show it behind different beginnings`,
  );
}

/**
 * In the value that `longestGet` returned `early` is before `late`, but `late` had returned when `early` was called.
 */
export function outOfOrder(
  { kinds }: TextHistory,
  { early, late, longestGet }: { readonly early: number; readonly late: number; readonly longestGet: number },
): Finding {
  const isGet = (operation: number): boolean => kinds[operation] === 'get';
  const isShown = longestGet !== early && longestGet !== late;
  const culprits = (...operations: number[]): number[] => (isShown ? [longestGet, ...operations] : operations);
  const shownBy = (label: Label): string => (isShown ? ` (${label(longestGet)} shows the order)` : '');
  if (!isGet(early) && isGet(late)) {
    return finding(
      'future-read',
      [early, late],
      (label) => `${label(late)} shows what ${label(early)} wrote, but had returned before that was called`,
    );
  }
  if (!isGet(early)) {
    return finding(
      'order-append',
      culprits(early, late),
      (label) =>
        `${label(late)} had returned before ${label(early)} was called, but gets show it behind that${shownBy(label)}`,
    );
  }
  if (!isGet(late)) {
    return finding(
      'lost-append',
      culprits(late, early),
      (label) =>
        `${label(late)} was acknowledged before ${label(early)} was called, but that get does not show it` +
        `${isShown ? `; ${label(longestGet)} does, behind the same beginning` : ''}`,
    );
  }
  return finding(
    'order-read',
    [late, early],
    (label) => `${label(early)} was called after ${label(late)} had returned, but shows less`,
  );
}

/** Block `a` runs forward and must come before `b`, and `b` must come before `a`. */
export function blocksClash(history: TextHistory, a: Block, b: Block): Finding {
  const { kinds, texts, count, callAt, returnAt } = history;
  const isInside = returnAt[b.head]! < a.maxCall && callAt[b.head]! > a.minReturn;
  // What happened inside another value's time is enough by itself; otherwise both ends of both values are needed.
  const inner = isInside ? [b.head] : [b.head, b.returned, b.called];
  const culprits = [...new Set([a.head, a.returned, ...inner, a.called])].filter((operation) => operation !== count);
  const older = (label: Label): string => (a.head === count ? 'the initial value' : `the value of ${label(a.head)}`);
  const since = (label: Label): string =>
    a.returned === a.head ? '' : ` (written before ${label(a.returned)} returned)`;
  if (kinds[a.called] === 'get' && isInside && kinds[b.head] === 'append') {
    return finding(
      'lost-append',
      culprits,
      (label) =>
        `${label(b.head)} was acknowledged before ${label(a.called)} was called, but that get's value lacks it`,
    );
  }
  // The value of `b` is the newer one only if it was written or read after that of `a` was in place.
  const isNewer = b.maxCall <= b.minReturn && Math.max(callAt[b.head]!, callAt[b.returned]!) > a.minReturn;
  if (kinds[a.called] === 'get' && (isInside || (isNewer && kinds[b.returned] === 'get'))) {
    const verb = texts[a.called] === texts[a.head] ? 'returned' : 'builds on';
    const how = isInside ? 'had replaced it' : 'had already returned a newer one';
    const newer = isInside ? b.head : b.returned;
    return finding(
      'stale-read',
      culprits,
      (label) =>
        `${label(a.called)} ${verb} ${older(label)}${since(label)}, but ` +
        `${label(newer)} ${how} before that ${history.isText ? 'get' : 'read'} was called`,
    );
  }
  if (isInside) {
    const get = a.operations.slice(a.operations.indexOf(a.called)).find((operation) => kinds[operation] === 'get')!;
    const how = kinds[b.head] === 'put' ? 'on top of a value from before the put' : 'without the earlier one';
    return finding(
      'enclosed',
      [...culprits, get],
      (label) =>
        `${label(b.head)} was acknowledged before ${label(a.called)} was called, but ${label(get)} shows that append ${how}`,
    );
  }
  return finding(
    'interleaved-epochs',
    culprits,
    (label) =>
      `${older(label)} and the value of ${label(b.head)} were both in place before and after each other: ` +
      `${label(b.returned)} had returned before ${label(a.called)} was called` +
      (a.returned === count ? '' : `, and ${label(a.returned)} before ${label(b.called)}`),
  );
}

const QUOTED_MAX = 40;

export function quote(text: string): string {
  if (text.length <= QUOTED_MAX) return JSON.stringify(text);
  return `${JSON.stringify(text.slice(0, QUOTED_MAX / 2))}…${JSON.stringify(text.slice(-QUOTED_MAX / 2))}`;
}

/** Ends a sentence that quotes two texts with their first difference, if the quotes leave that out. */
export function hiddenDifference(a: string, b: string): string {
  if (a === b || quote(a) !== quote(b)) return '';
  let at = 0;
  while (a[at] === b[at]) at++;
  const [restA, restB] = [a, b].map((text) =>
    at === text.length ? 'ends' : `goes on with ${JSON.stringify(text.slice(at, at + QUOTED_MAX / 2))}`,
  );
  return `; after ${at} equal characters, the first ${restA}, and the second ${restB}`;
}
