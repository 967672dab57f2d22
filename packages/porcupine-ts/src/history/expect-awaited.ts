import type { Model } from '../models/model.ts';
import { HistoryError, isPending, type Operation } from './operation.ts';

/**
 * Refuses a Promise as an output, or as its `value`. A Promise that was stored in the object is a value like any other.
 *
 * @throws HistoryError for the first such operation
 */
export function expectAwaited<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): void {
  let stored: Set<unknown> | undefined;
  operations.forEach((operation, index) => {
    const { output } = operation;
    const result = isThenable(output) ? output : (output as { value?: unknown } | undefined)?.value;
    if (isPending(operation) || !isThenable(result)) return;
    stored ??= new Set([model.init(), ...operations.map(({ input }) => input)].flatMap(withMembers));
    if (stored.has(result)) return;
    const what = result === output ? 'the output' : "the output's value";
    throw new HistoryError(`operation ${index}: ${what} is a Promise; await it, and record its result`, index);
  });
}

function isThenable(value: unknown): boolean {
  return typeof (value as { then?: unknown } | undefined)?.then === 'function';
}

function withMembers(value: unknown): unknown[] {
  return [value, ...Object.values(value ?? {})];
}
