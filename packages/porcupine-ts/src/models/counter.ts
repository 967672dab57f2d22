import { shown } from '../history/read-times.ts';
import { builtIn } from './built-in.ts';
import { unknownOp, wrongOutput } from './expect.ts';
import { accept, type Model, reject } from './model.ts';

export type CounterInput = { readonly op: 'get' } | { readonly op: 'add'; readonly amount: number };

/** The counter's value: for a get, or after an add that reports it. */
export type CounterOutput = number | undefined;

const model: Model<number, CounterInput, CounterOutput> = {
  name: 'counter',
  init: () => 0,
  step(state, input, output) {
    const next = input.op === 'add' ? state + input.amount : state;
    if (output === undefined || output === next) return accept(next);
    return reject(`the counter is ${next}${input.op === 'add' ? ' afterwards' : ''}`);
  },
  problemWith: (input) => unknownOp(input, ['get', 'add']),
  needsOutput: (input) => input.op === 'get',
  isReadOnly: (input) => input.op === 'get' || input.amount === 0,
  stateKey: (state) => state,
  describeOperation(input, output) {
    const result = output === undefined ? '?' : String(output);
    return input.op === 'get'
      ? `get() → ${result}`
      : `add(${input.amount})${output === undefined ? '' : ` → ${result}`}`;
  },
  describeState: String,
};

/** A number that starts at 0 and is added to; negative amounts subtract. */
export const counterModel: Model<number, CounterInput, CounterOutput> = builtIn(model, { wrongShape });

function wrongShape(input: CounterInput, output: CounterOutput): string | undefined {
  if (input.op === 'add' && !Number.isFinite(input.amount))
    return `the amount is ${shown(input.amount)}; expected a finite number`;
  return wrongOutput(output, 'number');
}
