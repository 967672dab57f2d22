import { type Access, describeOperation, describeValue, type History, isCompleted, labels } from '../history.ts';
import type { Illegal, Unknown } from '../verdict.ts';
import { ReadResolver, type Visibility } from './resolve-reads.ts';
import { AMBIGUOUS, keyNamed, type Versions, versionOf, versionsOf } from './versions.ts';

/**
 * The versions that the operations of a history read and wrote, as far as the history tells.
 *
 * All arrays are by place in the history.
 */
export interface Observations {
  readonly history: History;
  readonly versions: Versions;
  /** True for operations that completed, and for pending ones whose effect somebody saw. */
  readonly isEffective: readonly boolean[];
  /** The versions that each operation read and had not made itself. Pending operations have none. */
  readonly reads: readonly (readonly number[])[];
  /** The last version of every key that each operation wrote. */
  readonly writes: readonly (readonly number[])[];
  /** For each version of a list, the next one, as far as reads show it. */
  readonly nextOf: Int32Array;
  /** For each key that is a list, the last version that a read shows. */
  readonly lastSeenOf: Int32Array;
}

/**
 * Maps reads to the versions they show.
 *
 * @returns a verdict when a read shows what no order of the operations can explain, or when which write it shows cannot
 * be told and matters from the start.
 * @throws HistoryError for a key that is used both as a register and as a list.
 */
export function observe(history: History, visibility: Visibility = 'isolated'): Observations | Illegal | Unknown {
  const versions = versionsOf(history);
  const repeated = appendedTwice(history, versions, visibility);
  if (repeated !== undefined) return repeated;
  const resolver = new ReadResolver(history, versions, visibility);
  const reads: (readonly number[])[] = [];
  for (const [place, operation] of history.entries()) {
    const seen = isCompleted(operation) ? resolver.readsOf(place) : [];
    if ('outcome' in seen) return seen;
    reads.push(seen);
  }
  const { isSeen, nextOf, lastSeenOf } = resolver;
  const isEffective = history.map(
    (operation) =>
      isCompleted(operation) ||
      (operation.aborted !== true && versionsMadeBy(operation.accesses, versions).some((version) => isSeen[version])),
  );
  const writes = history.map(({ accesses }, place) => (isEffective[place] ? finalWrites(accesses, versions) : []));
  return { history, versions, isEffective, reads, writes, nextOf, lastSeenOf };
}

export function isVerdict(observed: Observations | Illegal | Unknown): observed is Illegal | Unknown {
  return 'outcome' in observed;
}

function appendedTwice(history: History, versions: Versions, visibility: Visibility): Unknown | undefined {
  for (const [version, writes] of versions.repeated) {
    const key = versions.keyOf[version]!;
    if (!versions.isList[key]) continue;
    const [first, second] = writes.filter(({ place }) => visibility === 'uncommitted' || !history[place]!.aborted);
    if (first === undefined || second === undefined) continue;
    const label = labels(history);
    const what = `${describeValue(versions.valueAt[version])} to ${versions.keys[key]}`;
    const reason = `${label(first.place)} and ${label(second.place)} append ${what}: reads cannot tell them apart; give every append a value of its own`;
    return { outcome: 'unknown', reason };
  }
  return undefined;
}

function versionsMadeBy(accesses: readonly Access[], versions: Versions): number[] {
  return accesses.flatMap((access) =>
    access.op === 'read' ? [] : [versionOf(versions, keyNamed(versions, access.key), access.value)],
  );
}

function finalWrites(accesses: readonly Access[], versions: Versions): number[] {
  const last = new Map<number, number>();
  for (const version of versionsMadeBy(accesses, versions)) last.set(versions.keyOf[version]!, version);
  return [...last.values()];
}

/** The verdict when nobody can tell whose write a read shows, for levels that must know. */
export function ambiguousRead({ history, reads, versions }: Observations): Unknown | undefined {
  for (const [place, seen] of reads.entries()) {
    const version = seen.find((candidate) => versions.writerOf[candidate] === AMBIGUOUS);
    if (version === undefined) continue;
    const what = `${versions.keys[versions.keyOf[version]!]} = ${describeValue(versions.valueAt[version])}`;
    const reason = `${describeOperation(history[place]!)} read ${what}, which several operations write: give every write a value of its own`;
    return { outcome: 'unknown', reason };
  }
  return undefined;
}
