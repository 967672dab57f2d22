import type { History, Operation, Value } from '../../../../src/checker/history.ts';
import { subsets } from './choices.ts';

/** Tells whether one operation must come before another. */
export type Precedes = (before: Operation, after: Operation) => boolean;

export const byNothing: Precedes = () => false;
export const byRealTime: Precedes = (a, b) => a.returnAt !== undefined && a.returnAt < b.callAt;
/** A client's calls are at distinct times. */
export const bySession: Precedes = (a, b) => a.client === b.client && a.returnAt !== undefined && a.callAt < b.callAt;

export function hasReturned({ aborted, returnAt }: Operation): boolean {
  return !aborted && returnAt !== undefined;
}

/** The sets of operations that may have committed: all that returned, and any of those without an end. */
export function committedSets(history: History): Operation[][] {
  const open = history.filter((operation) => !operation.aborted && !hasReturned(operation));
  return subsets(open).map((chosen) => history.filter((each) => hasReturned(each) || chosen.includes(each)));
}

/** Key → all values that were written or appended, in their order. */
export type Store = Readonly<Record<string, readonly Value[]>>;

export function shows(value: unknown, held: readonly Value[] = []): boolean {
  return Array.isArray(value)
    ? value.length === held.length && value.every((each, at) => each === held[at])
    : value === (held.at(-1) ?? null);
}

export function afterWrites(store: Store, { accesses }: Pick<Operation, 'accesses'>): Store {
  const result = { ...store };
  for (const { op, key, value } of accesses) if (op !== 'read') result[key] = [...(result[key] ?? []), value];
  return result;
}

/** Tells whether an operation reads what it would read if it ran alone on a store. */
export function readsFrom(store: Store, operation: Operation): boolean {
  const { accesses } = operation;
  return accesses.every(({ op, key, value }, at) => {
    if (op !== 'read' || value === undefined || !hasReturned(operation)) return true;
    return shows(value, afterWrites(store, { accesses: accesses.slice(0, at) })[key]);
  });
}
