import { groupBy } from '../base/group-by.ts';

/** The client that issued an operation. */
export type ClientId = number | string;

/** A register's value, or an element of a list. Values are compared by `===`. A register is `null` before its first write. */
export type Value = string | number | boolean | null;

/**
 * One read or write inside an operation.
 *
 * A key is a *register* (read and written) or a *list* (read and appended to), never both. A read's value is what came
 * back: a register's value, `null` before its first write; a list's elements in order; undefined when it was not seen.
 */
export type Access =
  | {
      readonly op: 'read';
      readonly key: string;
      readonly value?: Value | readonly Value[] | undefined;
      /** True when the client has asked to be told of the next change. */
      readonly watch?: boolean | undefined;
    }
  | { readonly op: 'write'; readonly key: string; readonly value: Value }
  | { readonly op: 'append'; readonly key: string; readonly value: Value };

/**
 * One request of a client with its answer: one access, or a transaction of several.
 *
 * Times are numbers in any unit; the interval is closed, so that an operation that returns at 5 and one called at 5 are
 * concurrent. Without `returnAt` the operation is *pending*: it may have taken effect at any time after its call, or
 * never. Without accesses it is a *barrier*, such as ZooKeeper's `sync`, which is ordered like a write.
 */
export interface Operation {
  readonly client: ClientId;
  readonly accesses: readonly Access[];
  readonly callAt: number;
  readonly returnAt?: number | undefined;
  /** True when the operation is known to have had no effect. */
  readonly aborted?: boolean | undefined;
  /**
   * Keys of whose change the client was told after its last answer and before this one. Only `watches-first` looks at
   * them.
   */
  readonly notified?: readonly string[] | undefined;
  /**
   * The version vector that the client signed with this operation: by client, how many of its operations it has seen,
   * its own included. Only fork consistency looks at it.
   */
  readonly vector?: Readonly<Record<string, number>> | undefined;
}

/** The operations of all clients, in any order. An operation is known by its place. */
export type History = readonly Operation[];

/** Thrown for a history that a level cannot judge. `place` is that of the operation to blame. */
export class HistoryError extends Error {
  override readonly name = 'HistoryError';
  readonly place: number;

  constructor(place: number, message: string) {
    super(message);
    this.place = place;
  }
}

/** True for an operation that changes something, and for a barrier, which is ordered like one. */
export function isUpdate({ accesses }: Operation): boolean {
  return accesses.length === 0 || accesses.some(({ op }) => op !== 'read');
}

/** True for an operation that is known to have taken effect. */
export function isCompleted({ returnAt, aborted }: Operation): boolean {
  return returnAt !== undefined && aborted !== true;
}

/**
 * The places of every client's operations in the order of their calls.
 *
 * @throws HistoryError for times that no execution can have.
 */
export function sessionsOf(history: History): Map<ClientId, number[]> {
  for (const [place, { callAt, returnAt }] of history.entries()) {
    if (!Number.isFinite(callAt)) throw new HistoryError(place, `it is called at ${callAt}, which is not a valid time`);
    if (returnAt !== undefined && !(returnAt >= callAt)) {
      throw new HistoryError(place, `it returns at ${returnAt}, before its call at ${callAt}`);
    }
  }
  const sessions = groupBy(history.keys(), (place) => history[place]!.client);
  return new Map([...sessions].map(([client, places]) => [client, inCallOrder(history, places)]));
}

export function inCallOrder(history: History, places: Iterable<number>): number[] {
  return [...places].sort((a, b) => history[a]!.callAt - history[b]!.callAt || a - b);
}

/**
 * Pairs of places that follow each other in their client's order. What is pending comes after what the client did
 * before, but may take effect after what it does next.
 */
export function successors(history: History, isEffective: readonly boolean[]): [number, number][] {
  const pairs: [number, number][] = [];
  for (const places of sessionsOf(history).values()) {
    let before: number | undefined;
    for (const place of places) {
      if (!isEffective[place]) continue;
      if (before !== undefined) pairs.push([before, place]);
      if (history[place]!.returnAt !== undefined) before = place;
    }
  }
  return pairs;
}

const ACCESSES_MAX = 6;
const TEXT_MAX = 60;

/** An operation for a reader: `write x 3 by c1 [4, 9]`, `{read x → 3, append y 4} by client 2 [1, …)`. */
export function describeOperation({ client, accesses, callAt, returnAt, aborted }: Operation): string {
  const shown = accesses.slice(0, ACCESSES_MAX).map(describeAccess);
  if (accesses.length > ACCESSES_MAX) shown.push(`${accesses.length - ACCESSES_MAX} more`);
  const what = accesses.length === 0 ? 'sync' : accesses.length === 1 ? shown[0] : `{${shown.join(', ')}}`;
  const until = returnAt === undefined ? '…)' : `${returnAt}]`;
  const who = typeof client === 'number' ? `client ${client}` : client;
  return `${aborted ? 'aborted ' : ''}${what} by ${who} [${callAt}, ${until}`;
}

export function describeAccess({ op, key, value }: Access): string {
  if (op !== 'read') return `${op} ${key} ${describeValue(value)}`;
  return `read ${key} → ${value === undefined ? '?' : describeValue(value)}`;
}

/** A value as JSON. The middle of a long value is left out, since an end says more than a middle. */
export function describeValue(value: unknown): string {
  const text = JSON.stringify(value) ?? 'undefined';
  if (text.length <= TEXT_MAX) return text;
  const half = Math.floor(TEXT_MAX / 2);
  return `${text.slice(0, half)} … ${text.slice(-half)}`;
}

/** Returns a function that describes the operation at a place. */
export function labels(history: History): (place: number) => string {
  return (place) => describeOperation(history[place]!);
}

export function isValue(value: unknown): value is Value {
  return value === null || ['string', 'number', 'boolean'].includes(typeof value);
}
