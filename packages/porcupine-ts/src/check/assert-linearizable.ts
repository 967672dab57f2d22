import { explain } from '../diagnose/explain.ts';
import { labelOperation } from '../diagnose/label-operation.ts';
import { expectAwaited } from '../history/expect-awaited.ts';
import { missingOutputs } from '../history/missing-outputs.ts';
import { HistoryError, isPending, type Operation } from '../history/operation.ts';
import type { Model } from '../models/model.ts';
import type { Budgets } from './budget.ts';
import { checkOperations } from './check-operations.ts';

/**
 * An assertion for tests: it returns only if the history is proved to be linearizable.
 *
 * It also refuses histories that are legal only because they say too little. For `checkOperations`, a store that forgets
 * everything is `ok`, since `Map.get` returns `undefined`, which stands for an unknown output.
 *
 * @throws Error with the text of `explain` if the verdict is `illegal` or `unknown`
 * @throws HistoryError if no operation has completed, if a completed read has no output, if an output is a Promise,
 * or as `checkOperations` does
 */
export function assertLinearizable<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  budgets: Budgets = {},
): void {
  const verdict = checkOperations(model, operations, budgets);
  if (operations.every(isPending)) {
    const found = operations.length === 0 ? 'the history is empty' : 'no operation has a returnAt';
    throw new HistoryError(`${found}; expected at least one completed operation`, 0);
  }
  expectAwaited(model, operations);
  const [index] = missingOutputs(model, operations, verdict);
  if (index !== undefined) {
    throw new HistoryError(
      `operation ${index}: ${labelOperation(model, operations[index]!)} completed with the output undefined, ` +
        `which fits every state; record its result (for a missing value, what the model expects, such as '' or null), ` +
        "or leave out returnAt if no result arrived; if the operation has no result, say so in the model's needsOutput",
      index,
    );
  }
  if (verdict.outcome !== 'ok') throw new Error(explain(model, operations, verdict));
}
