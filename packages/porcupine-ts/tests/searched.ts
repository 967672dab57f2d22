import type { Model } from '../src/index.ts';

/** The same model without its direct test, so that the search decides everything. */
export function searched<State, Input, Output>({
  asText: _,
  asVersioned: __,
  asQueue: ___,
  ...model
}: Model<State, Input, Output>): Model<State, Input, Output> {
  return model;
}
