import type { Model } from '../models/model.ts';
import { isPending, type Operation } from './operation.ts';

/**
 * The indexes of the completed operations that should have an output, and have none.
 *
 * If the model does not say which operations have outputs, they count as missing only if no operation has one.
 */
export function missingOutputs<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): number[] {
  const completed = [...operations.keys()].filter((index) => !isPending(operations[index]!));
  const withoutOutput = completed.filter((index) => operations[index]!.output === undefined);
  return withoutOutput.filter((index) => {
    const { input } = operations[index]!;
    return (
      model.needsOutput?.(input) ?? model.isReadOnly?.(input, undefined) ?? withoutOutput.length === completed.length
    );
  });
}
