import { groupBy } from '../../base/group-by.ts';
import {
  describeOperation,
  describeValue,
  type History,
  HistoryError,
  isCompleted,
  type Operation,
  successors,
  type Value,
} from '../history.ts';
import { type Level, refuseLists } from '../level.ts';
import type { Illegal, Verdict } from '../verdict.ts';

export const forkConsistency: Level = {
  id: 'fork-consistency',
  title: 'fork consistency (SUNDR)',
  promise:
    'each client sees a single linear history; two clients’ histories may fork, but after a fork neither sees any later operation of the other',
  takes: ['registers', 'transactions', 'version vectors'],
  check: (history) => decideForks(refuseLists(history, 'fork-consistency')),
};

type Vector = Readonly<Record<string, number>>;

/**
 * Every operation's signed version vector must be that of the operation before it in its line, plus one for its own
 * client. Then vectors that see each other are totally ordered, and lines are branches of a tree: an operation of two
 * branches would need a vector that is above both.
 *
 * @throws HistoryError for a completed operation without a version vector.
 */
function decideForks(history: History): Verdict {
  const places = inOrder(history);
  const byVector = new Map<string, number>();
  /** An operation that did not return, and whose vector was signed again. */
  let twin: number | undefined;
  for (const place of places) {
    const text = textOf(vectorOf(history, place));
    const other = byVector.get(text);
    if (other !== undefined) twin ??= [other, place].find((each) => !isCompleted(history[each]!));
    if (other === undefined || isCompleted(history[place]!)) byVector.set(text, place);
  }
  const before = new Map<number, number | undefined>();
  for (const place of places) {
    const vector = vectorOf(history, place);
    const client = String(history[place]!.client);
    const previous = { ...vector, [client]: (vector[client] ?? 0) - 1 };
    const parent = byVector.get(textOf(previous));
    if (textOf(previous) !== '' && parent === undefined) return joined(history, place, places);
    before.set(place, parent);
  }
  const violation = alongLines(history, before);
  if (violation === undefined) return summary(history, before);
  if (twin === undefined) return violation;
  const reason = `${told(history, twin)} has the same version vector as another operation, so it is unclear which of them others saw`;
  return { outcome: 'unknown', reason };
}

function inOrder(history: History): number[] {
  // What did not return may have reached the server, and others may have seen it.
  const isKnown = ({ aborted, vector }: Operation) => aborted !== true && vector !== undefined;
  const places = [...history.keys()].filter((place) => isCompleted(history[place]!) || isKnown(history[place]!));
  const total = (place: number) => Object.values(vectorOf(history, place)).reduce((sum, count) => sum + count, 0);
  const sums = places.map((place) => ({ place, sum: total(place) }));
  return sums.sort((a, b) => a.sum - b.sum || a.place - b.place).map(({ place }) => place);
}

function vectorOf(history: History, place: number): Vector {
  const { vector, client } = history[place]!;
  if (vector === undefined) throw new HistoryError(place, 'it has no version vector, which fork-consistency needs');
  const bad = Object.entries(vector).find(([, count]) => !Number.isInteger(count) || count < 0);
  if (bad !== undefined) throw new HistoryError(place, `its version vector counts ${bad[1]} operations of ${bad[0]}`);
  if (!((vector[String(client)] ?? 0) > 0)) {
    throw new HistoryError(place, `its version vector does not count the operation itself (client ${client})`);
  }
  return vector;
}

/** The same text for the same vector, whatever the order of its clients; empty for one that counts nothing. */
function textOf(vector: Vector): string {
  const counted = Object.entries(vector).filter(([, count]) => count > 0);
  return counted
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map((pair) => JSON.stringify(pair))
    .join('');
}

function isAtMost(a: Vector, b: Vector): boolean {
  return Object.entries(a).every(([client, count]) => count <= (b[client] ?? 0));
}

function told(history: History, place: number): string {
  return `${describeOperation(history[place]!)} ${JSON.stringify(history[place]!.vector)}`;
}

/** An operation whose vector follows none: it has seen two operations of different lines, or one that nobody made. */
function joined(history: History, place: number, places: readonly number[]): Illegal {
  const vector = vectorOf(history, place);
  const own = String(history[place]!.client);
  const seen = places.filter((other) => {
    const client = String(history[other]!.client);
    const count = (vector[client] ?? 0) - (client === own ? 1 : 0);
    return other !== place && vectorOf(history, other)[client] === count;
  });
  const isAbove = (a: number, b: number) => isAtMost(vectorOf(history, b), vectorOf(history, a));
  const newer = seen.find((other) => !isAbove(place, other));
  if (newer !== undefined) {
    const reason = `${told(history, place)} has seen ${told(history, newer)}, but not everything that this one had seen: two forks were joined`;
    return illegal('fork-join', reason, [newer, place]);
  }
  for (const first of seen) {
    const second = seen.find((other) => !isAbove(first, other) && !isAbove(other, first));
    if (second === undefined) continue;
    const reason = `${told(history, place)} has seen ${told(history, first)} and ${told(history, second)}, neither of which had seen the other: two forks were joined`;
    return illegal('fork-join', reason, [first, second, place]);
  }
  const reason = `${told(history, place)} follows no operation of the history: some of what it counts was forged or left out`;
  return illegal('forged', reason, [place]);
}

function illegal(anomaly: string, reason: string, culprits: readonly number[]): Illegal {
  return { outcome: 'illegal', anomaly, reason, culprits, witness: culprits };
}

/** Walks through the tree of lines, with the operations and the writes of the line so far. */
function alongLines(history: History, before: ReadonlyMap<number, number | undefined>): Illegal | undefined {
  const after = groupBy(before.keys(), (place) => before.get(place));
  const lastOwn = new Map(successors(history, history.map(isCompleted)).map(([last, place]) => [place, last]));
  const line = new Set<number>();
  const writes = new Map<string, { place: number; value: Value }[]>();
  // An operation stays on the agenda while its branches are walked.
  const agenda: number[] = after.get(undefined) ?? [];
  for (let place = agenda.at(-1); place !== undefined; place = agenda.at(-1)) {
    const { accesses } = history[place]!;
    if (line.delete(place)) {
      for (const { op, key } of accesses) if (op === 'write') writes.get(key)?.pop();
      agenda.pop();
      continue;
    }
    const last = lastOwn.get(place);
    if (last !== undefined && !line.has(last)) {
      const reason = `${told(history, place)} does not follow the client’s last operation, ${told(history, last)}: it was shown an older state`;
      return illegal('rollback', reason, [last, place]);
    }
    for (const { op, key, value } of accesses) {
      if (op === 'write' && writes.get(key)?.push({ place, value }) === undefined) writes.set(key, [{ place, value }]);
      if (op !== 'read' || value === undefined || !isCompleted(history[place]!)) continue;
      const write = writes.get(key)?.at(-1) ?? { place, value: null };
      if (write.value === value) continue;
      const reason = `${told(history, place)} should have read ${key} = ${describeValue(write.value)}, the last write in its fork`;
      return illegal('stale-read', reason, [...new Set([write.place, place])]);
    }
    line.add(place);
    for (const next of after.get(place) ?? []) agenda.push(next);
  }
  return undefined;
}

function summary(history: History, before: ReadonlyMap<number, number | undefined>): Verdict {
  const places = [...before.keys()];
  const followed = new Set(before.values());
  const ends = places.filter((place) => !followed.has(place));
  if (ends.length <= 1) return { outcome: 'ok', order: places };
  const lines = ends.map((place) => describeOperation(history[place]!)).join('; ');
  return { outcome: 'ok', note: `the server has forked its clients: ${ends.length} forks, which end in ${lines}` };
}
