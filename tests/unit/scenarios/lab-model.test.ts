import { describe, expect, test } from 'vitest';
import { inAscii } from '../../../src/base/in-ascii.ts';
import { fromAscii } from '../../../src/scenarios/exact-json.ts';
import { expectModel } from '../../../src/scenarios/own-lab/model/expect-model.ts';
import { HistoryChecker } from '../../../src/scenarios/own-lab/model/history-checker.ts';
import { OnlyAppends } from '../../../src/scenarios/own-lab/model/only-appends.ts';
import { isResult } from '../../../src/testkit/lab-test/observations/calls.ts';

const LIST = {
  push: (items, item) => ({ state: [...items, item] }),
  list: (items) => ({ state: items, result: items }),
};

/** A lab with this model, and its checker. */
function labWith(model, steps, maxSteps = 20_000) {
  const lab = { name: 'log', title: 'A log', nodes: {}, parts: {}, model: { ...model, steps } };
  const law = new OnlyAppends();
  const outcomes = (before, input) => {
    const { state, result } = steps[input.method](JSON.parse(before), ...JSON.parse(input.args));
    const outcome = { state: JSON.stringify(state), result: JSON.stringify(result) };
    if (model.onlyAppends) law.expectStep(before, input, outcome);
    return [outcome];
  };
  return { lab, checker: new HistoryChecker(lab, { outcomes }, maxSteps) };
}

const call = (clerk, callAt, [method, ...args], result = null) => ({
  clientId: `clerk ${clerk}`,
  input: { method, args: JSON.stringify(args) },
  output: JSON.stringify(result),
  callAt,
  returnAt: callAt + 1 + clerk / 10,
  metadata: { event: 1, node: { id: 0, spec: { name: 'server' } } },
});
const ROUNDS = [0, 1, 2, 3];
const PUSHES = ROUNDS.flatMap((round) => [0, 1, 2, 3, 4].map((id) => call(id, 2 * round, ['push', `${round}.${id}`])));
const ITEMS = ROUNDS.flatMap((round) => [3, 1, 4, 0, 2].map((id) => `${round}.${id}`));
const readingAs = (result, method = ['list']) => [...PUSHES, call(0, 10, method, result)];

function verdictOn(calls, { lab, checker }, likelyOrder?) {
  try {
    expectModel(calls, lab, checker, likelyOrder);
    return 'passes';
  } catch (error) {
    return error.message;
  }
}

describe('five clerks push four items each, and one reads', () => {
  const GIVES_UP = 'the checker gave up on a history of 21 operations';
  test.for([
    ['right', false, ITEMS, 'passes'],
    ['right', true, ITEMS, 'passes'],
    ['repeated', true, [...ITEMS, '2.1'], 'list() returned a result that has "2.1" twice instead of once'],
    ['missing', true, ITEMS.toSpliced(6, 1), 'list() returned a result that lacks "1.1"'],
    ['reversed', true, ITEMS.toReversed(), 'list() returned the wrong result'],
    ['missing', false, ITEMS.slice(1), GIVES_UP],
  ])('%s, with onlyAppends %s', ([, onlyAppends, result, verdict]) => {
    expect(verdictOn(readingAs(result), labWith({ initial: [], onlyAppends }, LIST))).toBe(verdict);
  });

  test('a list inside an object needs no declaration to pass', () => {
    const steps = {
      push: ({ items }, item) => ({ state: { items: [...items, item] } }),
      list: (state) => ({ state, result: state }),
    };
    expect(verdictOn(readingAs({ items: ITEMS }), labWith({ initial: { items: [] } }, steps))).toBe('passes');
  });

  test('the order of the simulation decides a model that no search can', () => {
    const steps = { ...LIST, list: (items) => ({ state: items, result: items.toReversed().join() }) };
    const calls = readingAs(ITEMS.toReversed().join());
    const order = [...ITEMS.map((item) => PUSHES.findIndex(({ input }) => input.args.includes(item))), 20];
    expect(verdictOn(calls, labWith({ initial: [] }, steps))).toBe(GIVES_UP);
    expect(verdictOn(calls, labWith({ initial: [] }, steps), order)).toBe('passes');
  });

  test.for([
    ['drops old items', { push: (items, item) => ({ state: [...items, item].slice(-15) }) }, ITEMS.slice(-15)],
    ['sorts', { push: (items, item) => ({ state: [...items, item].sort().reverse() }) }, ITEMS.toSorted().reverse()],
    ['counts', { list: (items) => ({ state: items, result: items.length }) }, 20],
    ['looks for an item', { list: (items) => ({ state: items, result: items.includes('3.3') }) }, true],
  ])('a model that %s cannot convict correct code with onlyAppends', ([, steps, result]) => {
    const verdict = verdictOn(readingAs(result), labWith({ initial: [], onlyAppends: true }, { ...LIST, ...steps }));
    expect(verdict).toContain('the model has onlyAppends, but');
  });

  test.for([
    [false, true],
    [true, false],
  ])('with onlyAppends %s, a rehearsal is near the limit: %s', ([onlyAppends, isNearLimit]) => {
    const { checker } = labWith({ initial: [], onlyAppends }, LIST);
    checker.rehearse(readingAs(ITEMS));
    expect(checker.isNearLimit).toBe(isNearLimit);
  });
});

test('a checker that runs out of steps blames no right result, and omits no allowed one without saying so', () => {
  const lab = { name: 'sum', title: 'A sum', nodes: {}, parts: {}, model: { initial: 0, steps: {} } };
  const code = {
    outcomes(before, { args }) {
      const sum = String(Number(before) + JSON.parse(args)[0]);
      return [{ state: sum, result: sum }];
    },
  };
  const metadata = { event: 1, node: { id: 0, spec: { name: 'server' } } };
  const add = (amount, sum, returnAt) => {
    const input = { method: 'add', args: `[${amount}]` };
    return { clientId: `clerk ${amount}`, input, output: `${sum}`, callAt: 0, returnAt, metadata };
  };
  // The wrong result comes first, while the others are pending and may have taken effect in any order.
  const calls = [add(0, -1, 1), ...[1, 2, 4, 8, 16].map((amount) => add(amount, 2 * amount - 1, 1 + amount))];
  const kinds = new Set();
  for (let maxSteps = 1; maxSteps < 3_000; maxSteps *= 2) {
    try {
      expectModel(calls, lab, new HistoryChecker(lab, code, maxSteps));
    } catch ({ details: { observation } }) {
      kinds.add(observation?.kind);
      if (observation?.kind !== 'illegal-result') continue;
      expect([observation.node, observation.allowed.at(-1)]).toEqual(['clerk 0', '…']);
    }
  }
  expect([...kinds]).toEqual([undefined, 'not-linearizable', 'illegal-result']);
});

test('a result is the same if Go has escaped its characters', () => {
  const { checker } = labWith({ initial: [] }, LIST);
  const reading = (output) => [call(0, 0, ['push', 'é']), { ...call(0, 5, ['list']), output: fromAscii(output) }];
  expect(['["\\u00e9"]', '["\\u00e8"]'].map((output) => checker.check(reading(output)))).toEqual(['ok', 'illegal']);
});

test.each([['é'], [['😀', '\ud800', '\b', '\\u00e9']], [{ é: { a: 1 } }]])(
  'the result %j from Go gets the text that TypeScript gives it, and a verifier finds it in the record',
  (value) => {
    const recorded = inAscii(JSON.stringify(value));
    expect(fromAscii(recorded)).toBe(JSON.stringify(value));
    expect(isResult(fromAscii(recorded), recorded)).toBe(true);
  },
);
