import { describeValue } from '../checker/describe.ts';
import { type ClientId, type History, isCompleted, type Value } from '../checker/history.ts';
import type { Verdict } from '../checker/verdict.ts';

/** Reads that returned a value which had been replaced when they began. */
export interface Staleness {
  /** Their share of all reads of registers. */
  share: number;
  /** The longest time between the replacement and the call of such a read, ms. */
  longestMs: number;
}

/**
 * A value counts as replaced when another write of its key was called after the value's own write had returned, and had
 * returned itself. Of concurrent writes nobody knows which came last.
 *
 * @returns null when no register was read.
 */
export function stalenessOf(history: History): Staleness | null {
  const writes = writesByKey(history);
  let reads = 0;
  let stale = 0;
  let longestMs = 0;
  for (const operation of history.filter(isCompleted)) {
    for (const access of operation.accesses) {
      if (access.op !== 'read' || access.value === undefined || Array.isArray(access.value)) continue;
      reads++;
      const replacedAt = replacementOf(writes.get(access.key) ?? [], access.value as Value)?.returnAt ?? Infinity;
      if (replacedAt >= operation.callAt) continue;
      stale++;
      longestMs = Math.max(longestMs, operation.callAt - replacedAt);
    }
  }
  return reads === 0 ? null : { share: stale / reads, longestMs };
}

/**
 * Tells in plain words of a read that every promise of consistency forbids: a client reads what its own write had
 * replaced, or, after everything has come to rest, anybody reads what an acknowledged write had replaced. Null when there is
 * no such read.
 */
export function oldValueIn(history: History, finalReads: History): string | null {
  const writes = writesByKey(history);
  const reads = (operations: History) =>
    operations.filter(isCompleted).flatMap(({ client, accesses, callAt }) =>
      accesses.flatMap((access) => {
        if (access.op !== 'read' || access.value === undefined || Array.isArray(access.value)) return [];
        const { key, value } = access;
        const replaced = replacementOf(writes.get(key) ?? [], value as Value);
        return replaced === undefined || replaced.returnAt >= callAt ? [] : [{ client, key, value, replaced }];
      }),
    );
  const [lost] = reads(finalReads);
  const [own] = reads(history).filter(({ client, replaced }) => client === replaced.client);
  const found = lost ?? own;
  if (found === undefined) return null;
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

interface Write {
  readonly client: ClientId;
  readonly value: Value;
  readonly callAt: number;
  readonly returnAt: number;
}

/** The completed writes of every key, in the order of their returns. */
function writesByKey(history: History): Map<string, Write[]> {
  const writes = new Map<string, Write[]>();
  for (const { client, accesses, callAt, returnAt = Infinity } of history) {
    for (const { op, key, value } of accesses) {
      if (op !== 'write') continue;
      const ofKey = writes.get(key) ?? [];
      writes.set(key, ofKey);
      ofKey.push({ client, value, callAt, returnAt });
    }
  }
  for (const ofKey of writes.values()) ofKey.sort((a, b) => a.returnAt - b.returnAt);
  return writes;
}

/** The first completed write that has certainly replaced a value. */
function replacementOf(writes: readonly Write[], value: Value): Write | undefined {
  const own = writes.find((write) => write.value === value);
  const writtenAt = value === null ? -Infinity : (own?.returnAt ?? Infinity);
  return writes.find(({ callAt, returnAt }) => callAt > writtenAt && returnAt < Infinity);
}
