import type { TextHistory } from './text-history.ts';

/**
 * Puts the free operations that returned into a legal order, each within its own interval.
 *
 * In a legal order an operation may take effect at the latest call up to it. A free operation takes effect at its own
 * call, behind everything that does so no later.
 */
export function insertFree(
  { kinds, callAt, returnAt }: TextHistory,
  order: readonly number[] | Int32Array,
): Int32Array {
  const free: number[] = [];
  for (let operation = kinds.indexOf('free'); operation >= 0; operation = kinds.indexOf('free', operation + 1))
    if (returnAt[operation] !== Number.POSITIVE_INFINITY) free.push(operation);
  if (free.length === 0) return new Int32Array(order);
  const result: number[] = [];
  let next = 0;
  let point = Number.NEGATIVE_INFINITY;
  for (const operation of order) {
    point = Math.max(point, callAt[operation]!);
    while (next < free.length && callAt[free[next]!]! < point) result.push(free[next++]!);
    result.push(operation);
  }
  return Int32Array.from([...result, ...free.slice(next)]);
}
