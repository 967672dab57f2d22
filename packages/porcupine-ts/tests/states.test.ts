import { runInNewContext, runInThisContext } from 'node:vm';
import { expect, onTestFinished, test, vi } from 'vitest';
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

/** The verdict on a register from which `read` comes back after `written`. */
const outcomeOfRead = (written: unknown, read: unknown) =>
  checkOperations(
    registerModel<unknown>(null),
    inTurn([{ op: 'write', value: written }, undefined], [{ op: 'read' }, read]),
  ).outcome;

test.each([
  ['Date', () => new Date(1)],
  ['ArrayBuffer', () => new ArrayBuffer(1)],
  ['DataView', () => new DataView(new ArrayBuffer(1))],
])('a clone equals its original while the global %s is a subclass', (name, make) => {
  const original = make();
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal(name, class Fake extends globalThis[name] {});
  expect([outcomeOfRead(make(), structuredClone(original)), outcomeOfRead(make(), new Date(2))]).toEqual([
    'ok',
    'illegal',
  ]);
});

test('a subclass with a tag of its own is compared by content, and a class that only has a built-in name is not', () => {
  class Zoned extends Date {
    [Symbol.toStringTag] = 'Zoned';
  }
  const { Date: Namesake } = { Date: class {} };
  expect([outcomeOfRead(new Zoned(1), new Date(1)), outcomeOfRead(new Namesake(), new Namesake())]).toEqual([
    'ok',
    'illegal',
  ]);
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
