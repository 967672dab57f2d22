import type { Model, StepContext } from '../models/model.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { isPending, type Operation } from './operation.ts';

const CONTEXT: StepContext = { shouldStop: () => false };
/** A model that looks at an output cannot accept both of these, even if it only asks whether the output is truthy. */
const MADE_UP_OUTPUTS: readonly unknown[] = [Symbol('a made-up output'), null];

/**
 * The indexes of the completed operations that should have an output, and have none.
 *
 * If the model does not say which operations have outputs, they are those whose output its `step` looks at, or all of
 * them if no operation has an output.
 */
export function missingOutputs<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  verdict: Verdict,
): number[] {
  const completed = [...operations.keys()].filter((index) => !isPending(operations[index]!));
  const withoutOutput = completed.filter((index) => operations[index]!.output === undefined);
  if (model.needsOutput !== undefined || model.isReadOnly !== undefined) {
    return withoutOutput.filter((index) => {
      const { input } = operations[index]!;
      return model.needsOutput?.(input) ?? model.isReadOnly?.(input, undefined);
    });
  }
  if (withoutOutput.length === 0 || withoutOutput.length === completed.length) return withoutOutput;
  const unchecked = new Set(
    verdict.partitions.flatMap(({ linearization }) => uncheckedIn(model, operations, linearization ?? [])),
  );
  return withoutOutput.filter((index) => unchecked.has(index));
}

/** Replays a legal order, and returns the operations without an output for which some output would have been wrong. */
function uncheckedIn<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  order: ArrayLike<number>,
): number[] {
  const unchecked: number[] = [];
  let state = model.init();
  for (const index of Array.from(order)) {
    const operation = operations[index]!;
    const output = isPending(operation) ? undefined : operation.output;
    if (output === undefined && looksAtOutput(model, state, operation.input)) unchecked.push(index);
    const step = model.step(state, operation.input, output, CONTEXT);
    if (step.ok) state = step.state;
  }
  return unchecked;
}

function looksAtOutput<State, Input, Output>(model: Model<State, Input, Output>, state: State, input: Input): boolean {
  try {
    return MADE_UP_OUTPUTS.some((output) => !model.step(state, input, output as Output, CONTEXT).ok);
  } catch {
    // The same step succeeds without an output, so the model has tried to use this one.
    return true;
  }
}
