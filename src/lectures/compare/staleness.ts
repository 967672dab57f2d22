import { groupBy } from '../../base/group-by.ts';
import { type ClientId, describeValue, type History, isCompleted, type Value } from '../../checker/history.ts';
import type { Verdict } from '../../checker/verdict.ts';

/** Reads that returned a value which had been replaced when they began. */
export interface Staleness {
  /** Their share of all reads of registers. */
  share: number;
  /** The longest time between the replacement and the call of such a read, ms. */
  longestMs: number;
}

/** @returns null when no register was read. */
export function stalenessOf(history: History): Staleness | null {
  const reads = readsOf(history, writesByKey(history));
  const agesMs = reads.flatMap(({ callAt, replaced }) => (replaced === undefined ? [] : callAt - replaced.returnAt));
  const longestMs = agesMs.reduce((longest, ageMs) => Math.max(longest, ageMs), 0);
  return reads.length === 0 ? null : { share: agesMs.length / reads.length, longestMs };
}

/**
 * Tells in plain words of a read that every promise of consistency forbids: a client reads what its own write had
 * replaced, or, after everything has come to rest, anybody reads what an acknowledged write had replaced. Null when there is
 * no such read.
 */
export function oldValueIn(history: History, finalReads: History): string | null {
  const writes = writesByKey(history);
  const lost = readsOf(finalReads, writes).find(({ replaced }) => replaced !== undefined);
  const found = lost ?? readsOf(history, writes).find(({ client, replaced }) => client === replaced?.client);
  if (found?.replaced === undefined) return null;
  const { client, key, value, replaced } = found;
  const written = `client ${replaced.client} had written ${describeValue(replaced.value)} to ${key}`;
  const older = value === null ? 'finds no value' : `reads the older ${describeValue(value)}`;
  return lost === undefined
    ? `${written}, and later ${older}`
    : `a read missed an acknowledged write: ${written}, and in the end client ${client} ${older}`;
}

/**
 * The promise that reads are old for a while at most (lecture 16): a client never reads what its own write has replaced,
 * and a second after the last write nobody reads what any write has replaced. Not a consistency level, because it counts
 * from the end of a run.
 */
export const SETTLES = 'settles';

export function checkSettled(history: History, finalReads: History): Verdict {
  const reason = oldValueIn(history, finalReads);
  return reason === null
    ? { outcome: 'ok' }
    : { outcome: 'illegal', anomaly: 'stale', reason, culprits: [], witness: [] };
}

/** A write or a read of a register. */
interface RegisterAccess {
  readonly client: ClientId;
  readonly key: string;
  readonly value: Value;
  readonly callAt: number;
  readonly returnAt: number;
  /** Of a stale read: the first write that had replaced its value when it began. */
  readonly replaced?: RegisterAccess | undefined;
}

type Writes = ReadonlyMap<string, readonly RegisterAccess[]>;

function accessesOf(history: History, wanted: 'read' | 'write'): RegisterAccess[] {
  return history.flatMap(({ client, accesses, callAt, returnAt = Infinity }) =>
    accesses
      .filter(({ op, value }) => op === wanted && value !== undefined && !Array.isArray(value))
      .map(({ key, value }) => ({ client, key, value: value as Value, callAt, returnAt })),
  );
}

/** The writes of every key, in the order of their returns. */
function writesByKey(history: History): Writes {
  const writes = accessesOf(history, 'write').sort((a, b) => a.returnAt - b.returnAt);
  return groupBy(writes, ({ key }) => key);
}

/**
 * A value counts as replaced when another write of its key was called after the value's own write had returned, and had
 * returned itself. Of concurrent writes nobody knows which came last.
 */
function readsOf(history: History, writes: Writes): RegisterAccess[] {
  return accessesOf(history.filter(isCompleted), 'read').map((read) => {
    const ofKey = writes.get(read.key) ?? [];
    const own = ofKey.find(({ value }) => value === read.value);
    const writtenAt = read.value === null ? -Infinity : (own?.returnAt ?? Infinity);
    return { ...read, replaced: ofKey.find(({ callAt, returnAt }) => callAt > writtenAt && returnAt < read.callAt) };
  });
}
