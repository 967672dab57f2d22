import type { Access, History, Operation } from './history.ts';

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
