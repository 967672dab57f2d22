import type { Model, TextOperation } from './model.ts';

/** `Model.asText`, which may also return undefined for an operation that leaves its partition to the search. */
export interface TextView<State, Input, Output> extends Pick<Model<State, Input, Output>, 'stateKey'> {
  asText?(input: Input, output: Output | undefined): TextOperation | undefined;
}

/**
 * What holds only under the rules of one of the package's models. These are no members of the model, because a copy such
 * as `{ ...counterModel, step }` would inherit them, although its operations may have other shapes and effects.
 */
interface Traits<State, Input, Output> {
  /** Continues `problemWith` for an operation whose `op` is known. */
  wrongShape?(input: Input, output: Output | undefined): string | undefined;
  readonly text?: TextView<State, Input, Output>;
}

const RULES = ['init', 'partitionKey', 'problemWith'] as const;
const byStep = new WeakMap<object, { original: Partial<Record<(typeof RULES)[number], unknown>>; traits: object }>();

/** Returns the model, and remembers its traits. */
export function builtIn<State, Input, Output>(
  model: Model<State, Input, Output>,
  traits: NoInfer<Traits<State, Input, Output>>,
): Model<State, Input, Output> {
  byStep.set(model.step, { original: { ...model }, traits });
  return model;
}

/** The traits of a built-in model, or of a copy that has replaced none of its rules. Other models have none. */
export function traitsOf<State, Input, Output>(model: Model<State, Input, Output>): Traits<State, Input, Output> {
  const { original = {}, traits = {} } = byStep.get(model.step) ?? {};
  return RULES.every((rule) => original[rule] === undefined || original[rule] === model[rule]) ? traits : {};
}

/** True if the model's `step` is one of the package's own. */
export function hasBuiltInStep({ step }: { step: object }): boolean {
  return byStep.has(step);
}
