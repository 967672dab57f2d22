import { lastPosition } from '../../base/last-position.ts';
import {
  type Access,
  describeOperation,
  describeValue,
  type History,
  isCompleted,
  sessionsOf,
  type Value,
} from '../history.ts';
import type { Level } from '../level.ts';
import { type Illegal, illegal, type Verdict } from '../verdict.ts';

export const watchesFirst: Level = {
  id: 'watches-first',
  title: 'delivery of a watch’s notification before any newer data (ZooKeeper)',
  promise: 'a client that watches a key is notified of a change before it sees anything written after that change',
  takes: ['registers', 'transactions', 'watches'],
  check: decideWatches,
};

type Read = Access & { readonly op: 'read' };

interface Watch {
  /** The place of the read that set the watch. */
  readonly place: number;
  readonly value: Read['value'];
  /** The first write to return of those that certainly replaced the value. */
  readonly change: number | undefined;
}

/**
 * Only real time tells here what was written after a change: a write that was called when the other had returned. So an
 * illegal history is certainly wrong, and of concurrent writes nothing is said. A read of a value that several
 * operations write is taken to show the write that speaks for the history.
 */
function decideWatches(history: History): Verdict {
  const writes = writesByKey(history);
  for (const session of sessionsOf(history).values()) {
    const watches = new Map<string, Watch>();
    for (const place of session) {
      const operation = history[place]!;
      for (const key of operation.notified ?? []) watches.delete(key);
      const reads = operation.accesses.filter((access) => access.op === 'read');
      const seen = isCompleted(operation) ? reads.filter(({ value }) => value !== undefined) : [];
      for (const read of seen) {
        const problem = problemOf(history, writes.get(read.key)?.firstOf(read.value), watches, place, read);
        if (problem !== undefined) return problem;
      }
      for (const { key, value, watch } of seen) {
        if (!watch || watches.has(key)) continue;
        watches.set(key, { place, value, change: writes.get(key)?.changeAfter(value, operation.returnAt!) });
      }
    }
  }
  return { outcome: 'ok' };
}

function writesByKey(history: History): Map<string, KeyWrites> {
  const byKey = new Map<string, KeyWrites>();
  for (const place of [...history.keys()].sort((a, b) => history[a]!.callAt - history[b]!.callAt)) {
    const { accesses, aborted } = history[place]!;
    for (const { op, key, value } of aborted ? [] : accesses) {
      if (op !== 'write') continue;
      const writes = byKey.get(key) ?? new KeyWrites(history);
      byKey.set(key, writes.add(place, value));
    }
  }
  return byKey;
}

/** The writes of one key. They are added in the order of their calls. */
class KeyWrites {
  readonly #history: History;
  /** Value → its writers, without those that returned before an earlier one. */
  readonly #lastToReturn = new Map<Read['value'], number[]>();
  /** The writers that returned before all later ones. */
  readonly #firstToReturn: number[] = [];

  constructor(history: History) {
    this.#history = history;
  }

  add(place: number, value: Value): this {
    const same = this.#lastToReturn.get(value);
    if (same === undefined) this.#lastToReturn.set(value, [place]);
    else if (this.#returnOf(place) > this.#returnOf(same[same.length - 1]!)) same.push(place);
    const first = this.#firstToReturn;
    while (first.length > 0 && this.#returnOf(first[first.length - 1]!) > this.#returnOf(place)) first.pop();
    if (this.#returnOf(place) < Infinity) first.push(place);
    return this;
  }

  firstOf(value: Read['value']): number | undefined {
    return this.#lastToReturn.get(value)?.[0];
  }

  /** The first write to return of those that certainly replaced a value, which a read had returned at `readAt`. */
  changeAfter(value: Read['value'], readAt: number): number | undefined {
    const calledBy = (at: number) => (place: number) => this.#history[place]!.callAt <= at;
    const same = this.#lastToReturn.get(value) ?? [];
    const writer = same[lastPosition(same, calledBy(readAt))];
    const writtenAt = writer === undefined ? -Infinity : this.#returnOf(writer);
    return this.#firstToReturn[lastPosition(this.#firstToReturn, calledBy(writtenAt)) + 1];
  }

  #returnOf(place: number): number {
    return this.#history[place]!.returnAt ?? Infinity;
  }
}

function problemOf(
  history: History,
  writer: number | undefined,
  watches: ReadonlyMap<string, Watch>,
  place: number,
  { key, value }: Read,
): Illegal | undefined {
  if (writer === undefined) return undefined;
  // A null may be the value before any write.
  const writtenAt = value === null ? -Infinity : history[writer]!.callAt;
  for (const [watched, watch] of watches) {
    const isLater = watch.change !== undefined && history[watch.change]!.returnAt! < writtenAt;
    const change = key === watched && value !== watch.value ? writer : isLater ? watch.change! : undefined;
    if (change === undefined) continue;
    const reason = `since ${describeOperation(history[watch.place]!)} the client watched ${watched}, but before it was told of ${describeOperation(history[change]!)} it saw ${key} = ${describeValue(value)} in ${describeOperation(history[place]!)}`;
    const culprits = [watch.place, change, place];
    return illegal('late-watch', reason, culprits, [...new Set([...culprits, writer])]);
  }
  return undefined;
}
