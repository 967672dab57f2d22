import { explainedOrder } from '../checker/explained-order.ts';
import type { KvOperation } from '../checker/kv-history.ts';
import { type Operation, operationsOf } from '../failures/record/operations.ts';
import type { Json, RecordedRun } from '../failures/record/recorded-run.ts';
import { keyOf } from '../failures/record/writes.ts';

/**
 * The operations on the key that a failure is about, in the longest order that explains what the clients saw.
 *
 * @param events the first of them that is about a key names it.
 * @returns the events of their calls; empty where no step is about a key of a key/value service.
 */
export function orderOfOperations(run: RecordedRun, events: readonly number[]): readonly number[] {
  const [key] = events.flatMap((event) => run.step(event) ?? []).flatMap((step) => keyOf(run, step) ?? []);
  if (key === undefined) return [];
  const operations = [...operationsOf(run).values()].flat().sort((a, b) => a.call - b.call);
  const onKey = operations.flatMap((operation) => {
    const kv = asKvOperation(run, operation);
    return kv?.input.key === key ? [{ operation, kv }] : [];
  });
  return explainedOrder(onKey.map(({ kv }) => kv)).map((place) => onKey[place]!.operation.call);
}

function asKvOperation(run: RecordedRun, { node, method, args, call, end, value }: Operation): KvOperation | undefined {
  const given = run.value(args);
  const [key, text = '', version] = (Array.isArray(given) ? given : []) as readonly Json[];
  // Services with versions have another model.
  if (!isKvMethod(method) || typeof key !== 'string' || typeof text !== 'string' || version !== undefined)
    return undefined;
  const input = { op: method, key, value: text };
  if (end === undefined) return { clientId: node, input, callAt: call };
  const output = run.value(value);
  const returned = { clientId: node, input, callAt: call, returnAt: end };
  if (method !== 'get') return returned;
  return typeof output === 'string' ? { ...returned, output } : undefined;
}

function isKvMethod(method: string): method is 'get' | 'put' | 'append' {
  return method === 'get' || method === 'put' || method === 'append';
}
