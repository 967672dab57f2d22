import { readFileSync } from 'node:fs';
import { describe, expect, expectTypeOf, test } from 'vitest';
import {
  accept,
  assertLinearizable,
  casRegisterModel,
  checkOperations,
  counterModel,
  explain,
  kvModel,
  lockModel,
  type Model,
  queueModel,
  registerModel,
  reject,
  setModel,
  versionedKvModel,
} from '../src/index.ts';
import { type AnyModel, searched } from './searched.ts';

type Call = [input: unknown, output?: unknown];

const inTurn = (...calls: Call[]) =>
  calls.map(([input, output], i) => ({ clientId: 1, input, output, callAt: 2 * i, returnAt: 2 * i + 1 }));
const asserting =
  (model: AnyModel, ...calls: Call[]) =>
  () =>
    assertLinearizable(model, inTurn(...calls));

const put = { op: 'put', key: 'k', value: 'a' };
const get = { op: 'get', key: 'k' };
const swap = { op: 'cas', from: 5, to: 6 };
const register = registerModel(null);
const casRegister = casRegisterModel(null);

describe('assertLinearizable', () => {
  test('returns for a legal history, and throws the explanation of an illegal one', () => {
    expect(asserting(kvModel, [put], [get, 'a'])).not.toThrow();
    expect(asserting(kvModel, [put], [get, ''])).toThrow(/^not linearizable \(stale-read\).*\nwitness/s);
  });

  test('has an example in the README that runs with these tests', () => {
    const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');
    expect(read('../README.md')).toContain(read('store.test.ts').replace('../src/index.ts', 'porcupine-ts'));
  });

  test('throws if a budget runs out', () => {
    expect(() => assertLinearizable(searched(kvModel), inTurn([put], [get, 'a']), { maxSteps: 0 })).toThrow(
      'unknown: the steps budget ran out',
    );
  });

  test('throws if nothing has completed', () => {
    const misspelled = inTurn([put], [get, 'z']).map(({ returnAt, ...rest }) => ({ ...rest, returnedAt: returnAt }));
    expect(() => assertLinearizable(kvModel, misspelled)).toThrow('no operation has a returnAt');
    expect(explain(kvModel, misspelled, checkOperations(kvModel, misspelled))).toContain('2 operations never returned');
    expect(asserting(kvModel)).toThrow('the history is empty');
  });

  test.each<[AnyModel, unknown]>([
    [kvModel, get],
    [versionedKvModel, get],
    [register, { op: 'read' }],
    [casRegister, swap],
    [counterModel, { op: 'get' }],
    [setModel, { op: 'contains', element: 1 }],
    [queueModel, { op: 'dequeue' }],
    [lockModel, { op: 'acquire', holder: 1 }],
    [{ name: 'a model that declares no reads', init: () => 0, step: accept }, 'take'],
  ])('throws for a missing output, which checkOperations accepts: $name', (model, input) => {
    expect(asserting(model, [input])).toThrow(/^operation 0: .* completed with the output undefined/);
    const history = inTurn([input]);
    expect(explain(model, history, checkOperations(model, history))).toBe(
      'linearizable: 1 operation in 1 partition\n1 completed operation had an unknown output, which fits every state',
    );
  });

  test('needs no output of a pending read, or of a write that changes nothing', () => {
    const history = [...inTurn([{ ...put, op: 'append', value: '' }]), { clientId: 2, input: get, callAt: 0 }];
    expect(() => assertLinearizable(kvModel, history)).not.toThrow();
    expect(asserting(counterModel, [{ op: 'add', amount: 0 }])).not.toThrow();
  });
});

test.each<[string, AnyModel, Call]>([
  ['the output is {"ok":true}; expected { swapped: true } or { swapped: false }', casRegister, [swap, { ok: true }]],
  ['the output is null; expected { value }', casRegister, [{ op: 'read' }, null]],
  ['the output is {"swapped":true}; expected { value }', casRegister, [{ op: 'read' }, { swapped: true }]],
  ['input is {"op":"cas","from":1}; expected a member "to"', casRegister, [{ op: 'cas', from: 1 }]],
  ['input is {"op":"write"}; expected a member "value"', casRegister, [{ op: 'write' }]],
  ['input is {"op":"write","val":1}; expected a member "value"', register, [{ op: 'write', val: 1 }]],
  ['the amount is "1"; expected a finite number', counterModel, [{ op: 'add', amount: '1' }]],
  ['the output is "0"; expected a number', counterModel, [{ op: 'get' }, '0']],
  ['input is {"op":"add"}; expected a member "element"', setModel, [{ op: 'add' }]],
  ['the output is a Set; expected a boolean', setModel, [{ op: 'add', element: 1 }, new Set()]],
  ['the item is null; expected a value', queueModel, [{ op: 'enqueue', item: null }]],
  ['the holder is undefined; expected a value', lockModel, [{ op: 'acquire' }, true]],
  ['the lock is []; expected a string', lockModel, [{ op: 'acquire', holder: 1, lock: [] }, true]],
  ['the output is "OK"; expected a boolean', lockModel, [{ op: 'acquire', holder: 1 }, 'OK']],
  ['the output is a Promise; expected a string', kvModel, [get, Promise.resolve('')]],
  ['the output is an object; expected { value, version }', versionedKvModel, [get, { value: '', version: 0n }]],
])('a wrong shape is refused: %s', (message, model, call) => {
  expect(() => checkOperations(model, inTurn(call))).toThrow(`operation 0: ${message}`);
});

test.each([[undefined], [null], ['1'], [[1]], [{}]])('a wrong value in the right shape is illegal: %j', (value) => {
  const history = inTurn([{ op: 'write', value: 1 }, 'OK'], [{ op: 'read' }, { value }]);
  expect(checkOperations(casRegister, history).outcome).toBe('illegal');
});

test.each<[string, unknown, unknown, unknown]>([
  ['Buffers', Buffer.from('a'), Uint8Array.of(97), Buffer.from('b')],
  ['Dates', new Date(1), new Date(1), new Date(2)],
  ['Maps', new Map().set(1, 2).set(3, 4), new Map().set(3, 4).set(1, 2), new Map().set(1, 4).set(3, 2)],
  ['Sets', new Set([1, 2]), new Set([2, 1]), new Set([1, '2'])],
  ['nested values', { a: [new Set('xy')] }, { a: [new Set('yx')] }, { a: [new Set('x')] }],
])('%s are compared by content', (_, value, equal, different) => {
  for (const seen of [equal, different]) {
    const cases: [AnyModel, ...Call[]][] = [
      [register, [{ op: 'write', value }], [{ op: 'read' }, seen]],
      [casRegister, [{ op: 'write', value }], [{ op: 'read' }, { value: seen }]],
      [queueModel, [{ op: 'enqueue', item: value }], [{ op: 'dequeue' }, seen]],
      [setModel, [{ op: 'add', element: value }], [{ op: 'contains', element: seen }, true]],
      [lockModel, [{ op: 'acquire', holder: value }], [{ op: 'release', holder: seen }, true]],
    ];
    for (const [model, ...calls] of cases)
      for (const way of [model, searched(model)])
        expect(checkOperations(way, inTurn(...calls)).outcome, model.name).toBe(seen === equal ? 'ok' : 'illegal');
  }
});

test.each(['a', 'b'])('the states of a model may differ only in the order of a Set: %s first', (first) => {
  const model: Model<Set<string>, string, string> = {
    name: 'oldest',
    init: () => new Set(),
    step(state, input, output) {
      if (input !== 'oldest') return accept(new Set(state).add(input));
      return output === [...state][0] ? accept(state) : reject();
    },
  };
  const adds = ['a', 'b'].map((input) => ({ clientId: input, input, callAt: -2, returnAt: -1 }));
  expect(checkOperations(model, [...adds, ...inTurn(['oldest', first])]).outcome).toBe('ok');
});

test.each<[string, (output: unknown, state: number) => boolean, unknown]>([
  ['compares it', (output, state) => output === state, 1],
  ['takes it apart', (output, state) => (output as number[]).includes(state), [1]],
  ['asks whether it is truthy', (output, state) => Boolean(output) === state > 0, true],
])('a model that declares no reads needs an output if its step %s', (_, fits, right) => {
  const model: Model<number, number | 'get', unknown> = {
    name: 'cell',
    init: () => 0,
    step(state, input, output) {
      if (input !== 'get') return accept(input);
      return output === undefined || fits(output, state) ? accept(state) : reject();
    },
  };
  expect(asserting(model, [1, 'OK'], ['get'])).toThrow(/^operation 1: .* the output undefined/);
  expect(asserting(model, [1], ['get', right], ['get'])).toThrow(/^operation 2: .* the output undefined/);
  expect(asserting(model, [0], [1], [1], ['get', right])).not.toThrow();
});

test.each<[AnyModel, object, Call]>([
  [counterModel, { step: accept }, [{ op: 'add', amount: 1 }, 'refused']],
  [counterModel, { init: () => 0n }, [{ op: 'add', amount: 1n }, 1n]],
  [setModel, { step: accept }, [{ op: 'add', element: 1 }, 'full']],
  [setModel, { partitionKey: ({ id }: { id: number }) => id }, [{ op: 'add', id: 1 }, true]],
  [lockModel, { step: accept }, [{ op: 'acquire' }, 7]],
  [queueModel, { step: accept, init: () => ({ items: [] }) }, [{ op: 'enqueue', items: [1, 2] }]],
  [register, { step: accept }, [{ op: 'write' }]],
  [casRegister, { step: accept }, [swap, { value: 5 }]],
])('a copy with rules of its own may have other shapes: $name', (model, rules, call) => {
  expect(checkOperations({ ...model, ...rules }, inTurn(call)).outcome).toBe('ok');
  expect(() => checkOperations({ ...model, name: 'renamed' }, inTurn(call))).toThrow('operation 0: ');
});

test('asText always has a result', () => {
  const seen = kvModel.asText!({ op: 'get', key: 'k' }, 'a');
  expectTypeOf(seen).not.toBeNullable();
  expect(seen.text).toBe('a');
});

const promise = Promise.resolve(1);

test.each<[AnyModel, unknown, Call]>([
  [queueModel, { op: 'enqueue', item: promise }, [{ op: 'dequeue' }, promise]],
  [register, { op: 'write', value: promise }, [{ op: 'read' }, promise]],
  [casRegister, { op: 'write', value: promise }, [{ op: 'read' }, { value: promise }]],
])('a Promise is refused as an output, unless it was stored: $name', (model, write, read) => {
  expect(() => checkOperations(model, inTurn(read))).toThrow(/^operation 0: .* is a Promise; await it/);
  expect(asserting(model, [write], read)).not.toThrow();
  expect(checkOperations(model, inTurn(read, [write])).outcome).toBe('illegal');
});

test('assertLinearizable refuses a write that was not awaited', () => {
  expect(asserting(kvModel, [put, promise], [get, 'a'])).toThrow('operation 0: the output is a Promise');
});
