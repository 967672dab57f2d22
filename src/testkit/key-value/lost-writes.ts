import { checkOperations, kvModel } from 'porcupine-ts';
import type { KvOperation } from '../../checker/kv-history.ts';
import { endOf, precedes } from '../../checker/wrong-read.ts';

const NEVER = Number.POSITIVE_INFINITY;
/** A value is not called stale if the search for its moment takes more transitions than this. */
const STALENESS_STEPS_MAX = 200_000;
/** Each missing write is looked for in all gets, so only this many of the oldest and of the newest ones are followed. */
const FOLLOWED_MAX = 8;

/** A get that lacks writes which it should show. */
export interface Miss {
  /** All operations on the get's key. */
  readonly history: readonly KvOperation[];
  readonly get: KvOperation;
  /** The operations that conflict with the get: writes, and gets that show writes. */
  readonly others: readonly KvOperation[];
  readonly writes: readonly KvOperation[];
}

/** Finds the writes that a get lacks, among those that the other operations are or show. */
export function missOf(operations: readonly KvOperation[], get: KvOperation, others: readonly KvOperation[]): Miss {
  const history = operations.filter(({ input }) => input.key === get.input.key);
  const earlierGets = others.filter((other) => other.input.op === 'get' && precedes(other, get));
  const isKnown = (write: KvOperation): boolean =>
    others.includes(write) || earlierGets.some((earlier) => shows(earlier, write));
  const missing = history.filter((write) => write.input.op !== 'get' && isKnown(write) && !shows(get, write));
  const writes = missing.filter((_, place) => place < FOLLOWED_MAX || place >= missing.length - FOLLOWED_MAX);
  return { history, get, others, writes };
}

/** Did the write show up again, or is it gone for good? `unknown` if the history does not tell. */
export function fateOf({ history, get, writes }: Miss, write: KvOperation): 'kept' | 'lost' | 'unknown' {
  const later = history.filter(
    (other) => other.input.op === 'get' && other.returnAt !== undefined && precedes(get, other),
  );
  // Once a text has been written again, a get does not tell which of the writes it shows.
  const witnessesOf = (original: KvOperation): KvOperation[] => {
    const isRepeat = (other: KvOperation): boolean =>
      other.input.op !== 'get' && precedes(get, other) && textOf(other) === textOf(original);
    const repeatedAt = firstCall(history.filter(isRepeat));
    return later.filter((other) => endOf(other) < repeatedAt);
  };
  if (witnessesOf(write).some((other) => shows(other, write))) return 'kept';

  // A put that can have followed the write explains its absence. If the get missed that put too, the get was behind.
  const puts = history.filter(({ input }) => input.op === 'put');
  const replacements = puts.filter((put) => !precedes(put, write) && !beginsWith(get, put, puts));
  const missedPuts = replacements.filter((put) => precedes(put, get) || writes.includes(put));
  if (missedPuts.some((put) => witnessesOf(put).some((other) => beginsWith(other, put, puts)))) return 'kept';
  const nextPutAt = firstCall(puts.filter((put) => put.callAt > get.callAt));
  const isReplaced = (other: KvOperation): boolean => replacements.some((put) => beginsWith(other, put, puts));
  if (later.some((other) => endOf(other) < nextPutAt && !isReplaced(other))) return 'lost';

  // A value that is merely old has no append that began after the write had taken effect.
  const writtenBy = history.reduce(
    (at, other) => (shows(other, write) ? Math.min(at, endOf(other)) : at),
    endOf(write),
  );
  const isNewer = (other: KvOperation): boolean =>
    other.input.op === 'append' && other.input.value !== '' && other.callAt > writtenBy;
  return history.some((other) => isNewer(other) && shows(get, other)) ? 'lost' : 'unknown';
}

/** Does the get begin with a put that can have replaced the value of an earlier get? */
export function isReplacedSince({ history, get }: Miss, earlier: KvOperation): boolean {
  const puts = history.filter(({ input }) => input.op === 'put');
  return puts.some((put) => !precedes(put, earlier) && beginsWith(get, put, puts) && !beginsWith(earlier, put, puts));
}

/** Would the get have been right, had it been called earlier? */
export function wasOnceCurrent({ history, get, others }: Miss): boolean {
  const before = history.filter(
    (other) => other.input.op !== 'get' || endOf(other) < endOf(get) || others.includes(other),
  );
  const early = { ...get, callAt: firstCall(history) };
  return (
    checkOperations(kvModel, [...before, early], { diagnose: false, maxSteps: STALENESS_STEPS_MAX }).outcome === 'ok'
  );
}

function firstCall(operations: readonly KvOperation[]): number {
  return operations.reduce((first, { callAt }) => Math.min(first, callAt), NEVER);
}

function textOf({ input }: KvOperation): string {
  return input.op === 'get' ? '' : input.value;
}

function shows(get: KvOperation, write: KvOperation): boolean {
  return get.input.op === 'get' && !precedes(get, write) && (get.output ?? '').includes(textOf(write));
}

/** A value begins with an empty put only if it begins with none of the other puts. */
function beginsWith(get: KvOperation, put: KvOperation, puts: readonly KvOperation[]): boolean {
  const fits = (other: KvOperation): boolean => !precedes(get, other) && (get.output ?? '').startsWith(textOf(other));
  return fits(put) && (textOf(put) !== '' || !puts.some((other) => textOf(other) !== '' && fits(other)));
}
