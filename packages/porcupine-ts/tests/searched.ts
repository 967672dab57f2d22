import type { Model } from '../src/index.ts';

/** The same model without its direct test, so that the search decides everything. */
export function searched<State, Input, Output>({
  asText: _,
  asVersioned: __,
  asQueue: ___,
  ...model
}: Model<State, Input, Output>): Model<State, Input, Output> {
  return { ...model, step: (...args) => model.step(...args) };
}

/** The type for a table of different models. */
export type AnyModel<State = unknown, Input = unknown, Output = unknown> = Omit<
  Model<State, Input, Output>,
  'stateKeyAmong'
>;
