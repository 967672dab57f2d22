import { known } from '../../base/assert.ts';
import type { KvOperation } from '../../checker/kv-history.ts';

/**
 * A get missed something that an earlier operation had written or seen. Is that gone for good, or was the get stale?
 *
 * @param culprits places in the history. The last one is the get that missed something.
 * @returns undefined when no later get could tell.
 */
export function isLostForGood(operations: readonly KvOperation[], culprits: readonly number[]): boolean | undefined {
  const missing = operations[culprits.at(-1) ?? -1];
  if (missing?.input.op !== 'get' || missing.returnAt === undefined) return undefined;
  const { key } = missing.input;
  const ofKey = operations.filter(({ input }) => input.key === key);
  const missed = culprits.slice(0, -1).map((place) => known(operations[place], `operation ${place}`));
  const evidence = missed.filter(
    (operation) =>
      operation.returnAt !== undefined && operation.returnAt < missing.callAt && !shows(missing, operation),
  );
  // The next put replaces the value, which then says nothing about the time before.
  const nextPut = Math.min(
    ...ofKey.filter((o) => o.input.op === 'put' && o.callAt > missing.callAt).map((o) => o.callAt),
  );
  const later = ofKey.filter(
    ({ input, callAt, returnAt = Number.POSITIVE_INFINITY }) =>
      input.op === 'get' && callAt > (missing.returnAt as number) && returnAt < nextPut,
  );
  if (evidence.length === 0) return undefined;
  if (later.length === 0) {
    // An old value has no append that began after the operation that it lacks.
    const missedAt = Math.min(...evidence.map(({ returnAt = Number.POSITIVE_INFINITY }) => returnAt));
    const newer = ofKey.filter(({ input, callAt }) => input.op === 'append' && input.value !== '' && callAt > missedAt);
    return newer.some((append) => shows(missing, append)) ? true : undefined;
  }
  return !later.some((get) => evidence.every((operation) => shows(get, operation)));
}

/**
 * Two gets of one value disagree. Was the earlier one right, and has its value been lost since then?
 *
 * @param culprits places in the history. The last two are the gets.
 */
export function isLostBetween(operations: readonly KvOperation[], culprits: readonly number[]): boolean {
  const at = (place: number) => known(operations[place], `operation ${place}`);
  const [earlier, later] = culprits.slice(-2).sort((a, b) => at(a).callAt - at(b).callAt);
  if (earlier === undefined || later === undefined) return false;
  const isOneAfterTheOther = (at(earlier).returnAt ?? Number.POSITIVE_INFINITY) < at(later).callAt;
  return (
    isOneAfterTheOther &&
    lacksWrite(operations, at(earlier), at(later)) &&
    (isLostForGood(operations, [earlier, later]) ?? true)
  );
}

/** Does the later get lack a write that the earlier one shows, without a put that can have replaced it? */
function lacksWrite(operations: readonly KvOperation[], earlier: KvOperation, later: KvOperation): boolean {
  const writes = operations.filter(({ input }) => input.op !== 'get' && input.key === later.input.key);
  const isReplacement = (put: KvOperation) =>
    put.input.op === 'put' &&
    (put.returnAt ?? Number.POSITIVE_INFINITY) >= earlier.callAt &&
    shows(later, put) &&
    !shows(earlier, put);
  return writes.some((write) => shows(earlier, write) && !shows(later, write)) && !writes.some(isReplacement);
}

function shows({ output = '' }: KvOperation, { input, output: seen = '' }: KvOperation): boolean {
  return input.op === 'get' ? output.startsWith(seen) : output.includes(input.value);
}
