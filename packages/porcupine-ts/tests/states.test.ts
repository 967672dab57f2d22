import { runInNewContext, runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { accept, checkOperations, type Model, registerModel, reject } from '../src/index.ts';

const inTurn = <Input, Output>(...calls: [Input, Output][]) =>
  calls.map(([input, output], at) => ({ clientId: 0, input, output, callAt: 2 * at, returnAt: 2 * at + 1 }));

test.each([
  '({ a: [{ n: 1 }] })',
  'new Map([[1, {}]])',
  'new Set([1])',
  'new Date(1)',
  'new ArrayBuffer(1)',
  'new DataView(new ArrayBuffer(1))',
  'Uint8Array.of(1)',
])('%s of another realm is compared by its content', (source) => {
  const outcomeOf = (read: string) =>
    checkOperations(registerModel<unknown>(null), [
      {
        clientId: 0,
        input: { op: 'write', value: runInThisContext(source) },
        output: undefined,
        callAt: 0,
        returnAt: 1,
      },
      { clientId: 0, input: { op: 'read' }, output: runInNewContext(read), callAt: 2, returnAt: 3 },
    ]).outcome;
  expect([outcomeOf(source), outcomeOf(source.replace('1', '2'))]).toEqual(['ok', 'illegal']);
});

test.each([
  ['returns that state', 0, (state: number[]) => accept(state)],
  ['returns that state, after many steps', 300, (state: number[]) => accept(state)],
  ['returns a copy', 0, (state: number[]) => accept([...state])],
  ['rejects the operation', 0, () => reject()],
])('a model that changes its state and %s is refused', (_, pushes, answer) => {
  const stack: Model<number[], string, boolean> = {
    name: 'stack',
    init: () => [0],
    step(state, input) {
      if (input === 'push') return accept([...state, 1]);
      state.pop();
      return answer(state);
    },
  };
  const history = inTurn(...Array.from({ length: pushes }, (): [string, boolean] => ['push', true]), ['pop', true]);
  expect(() => checkOperations(stack, history)).toThrow(
    'stack: step changed the state that it was given, for the input "pop"',
  );
});
