import { expect, test } from 'vitest';
import { companionsOf } from '../../src/execution/go-test/companions.ts';
import { isStarved } from '../../src/execution/go-test/core-waits.ts';
import { PackageBudget } from '../../src/execution/go-test/package-budget.ts';
import { refereeRuns } from '../../src/verdict/referee.ts';
import { judgeSeed } from '../../src/verdict/test-rulings.ts';

const ORIGINAL = { id: 'kv/TestPut', package: 'kv', name: 'TestPut', digest: '', machine: 'native' } as const;
const PASSED = { status: 'passed', failure: null };
const FAILED = { status: 'failed', failure: { kind: 'safety', message: 'no value' } };

/** Makes the runs that the referee asks for, and returns them with the first seed's run as it counts. */
function settle({ passing = [], plain = PASSED, failed = FAILED, seeds = [1], ...facts }) {
  const asked = [];
  const withSeed = (seed: number) => {
    if (![...seeds, ...asked].includes(seed)) return undefined;
    return passing.includes(seed) ? PASSED : failed;
  };
  const runs = {
    original: ORIGINAL,
    seeds,
    withSeed,
    failsPort: false,
    plain: undefined,
    siblings: () => [],
    ...facts,
  };
  for (let next = refereeRuns([runs]); next.length > 0; next = refereeRuns([runs])) {
    expect(judgeSeed({ runs: [failed], referee: runs })).toEqual({ asksFor: 'referee' });
    asked.push(...next.map(({ seed, isPlain }) => (isPlain ? 'plain' : seed)));
    if (asked.includes('plain')) runs.plain = plain;
  }
  return { asked: asked.join(' '), ...judgeSeed({ runs: [withSeed(1)], referee: runs }).run };
}

const CUT_SHORT = { status: 'timeout', failure: { kind: 'liveness', atMs: 5_000 }, virtualMs: 5_000 };
const failingAt = (atMs: number, status = 'failed') => ({ status, failure: { ...FAILED.failure, atMs } });
const WHOLE_BUDGET = { ...CUT_SHORT, virtualMs: 120_000 };
const TWENTY = Array.from({ length: 20 }, (_, i) => i + 1);

test.each([
  ['a pass', { passing: [1] }, '', 'passed'],
  ['a failure that the port has, too', { failsPort: true }, '', 'failed'],
  ['a failure that plain Go has, too', { plain: FAILED }, '2 3 plain', 'failed'],
  ['a rare failure', { passing: [2, 3, 4, 5] }, '2 3 4 5', 'failed'],
  ['a failure with seven of ten seeds', { passing: [8, 9, 10] }, '2 3 plain 4 5 6 7 8 9 10', 'failed'],
  ['a failure with eight of ten seeds', { passing: [2, 9] }, '2 3 4 plain 5 6 7 8 9 10', 'inconclusive'],
  ['a failure with 16 of 20 graded seeds', { seeds: TWENTY, passing: [2, 3, 4, 5] }, 'plain', 'inconclusive'],
  [
    'a failure that plain Go cannot judge',
    { plain: { ...FAILED, status: 'inconclusive' } },
    '2 3 plain 4 5 6 7 8',
    'inconclusive',
  ],
  [
    'a failure that plain Go has got past when its budget ends',
    { plain: CUT_SHORT, failed: failingAt(100) },
    '2 3 plain 4 5 6 7 8',
    'inconclusive',
  ],
  [
    'a failure later than the end of the budget, in an old run folder',
    { trustsCutRuns: true, plain: CUT_SHORT, failed: failingAt(10_000) },
    '2 3 plain',
    'failed',
  ],
  [
    'a deadlock that outlasts the budget',
    { plain: WHOLE_BUDGET, failed: failingAt(0, 'timeout') },
    '2 3 plain',
    'timeout',
  ],
  [
    'a failure of a test that reaches its own time limit as plain Go',
    { plain: CUT_SHORT, failed: failingAt(100), original: { ...ORIGINAL, timeoutS: 5 } },
    '2 3 plain',
    'failed',
  ],
  ['a failure alone on the real clock', { failed: { ...FAILED, realClock: 'a signal' } }, 'plain', 'inconclusive'],
  ['a failure on the real clock of the config', { original: { ...ORIGINAL, hasRealClock: true } }, '', 'failed'],
  ['a build error', { failed: { status: 'build-error', failure: { kind: 'build' } } }, '', 'build-error'],
])('the referee settles %s', (_, facts, asked, status) => {
  expect(settle(facts)).toMatchObject({ asked, status });
});

const hangIn = (...hangsIn) => ({ status: 'timeout', failure: { ...FAILED.failure, hangsIn } });
const beside = (run, plain) => ({ siblings: () => [{ original: ORIGINAL, seeds: [1], withSeed: () => run, plain }] });

test.each([
  ['a later failure', 'inconclusive', { failed: failingAt(10_000) }],
  ['a failure after the whole budget', 'inconclusive', { failed: failingAt(130_000), plain: WHOLE_BUDGET }],
  ['a hang', 'inconclusive', {}],
  ['a hang in the function of a confirmed one', 'timeout', beside(hangIn('Get', 'call'), WHOLE_BUDGET)],
  ['a hang in another function', 'inconclusive', beside(hangIn('Get'), WHOLE_BUDGET)],
  ['a hang in the function of an unconfirmed one', 'inconclusive', beside(hangIn('Put'), CUT_SHORT)],
  ['a hang at an unknown place', 'inconclusive', { failed: hangIn(), ...beside(hangIn(), WHOLE_BUDGET) }],
])('if plain Go is cut short, %s counts as %s', (_, status, facts) => {
  expect(settle({ plain: CUT_SHORT, failed: hangIn('Put', 'call'), ...facts }).status).toBe(status);
});

test('each test gets the whole budget until one hangs', () => {
  const budget = new PackageBudget({ names: ['TestPut'], budgetMs: 20_000 });
  const limits = [15_000, 15_000, 20_000].map((ms) => {
    budget.spend(ms, true);
    return budget.limitMs(true);
  });
  expect(limits).toEqual([20_000, 20_000, 5_000]);
});

test.each([
  ['all along', true, [50, 50, 50]],
  ['just before its failure', true, [0, 0, 0, 0, 0, 0, 70, 70]],
  ['long before its failure', false, [70, 70, 0, 0, 0, 0, 0, 0]],
  ['once', false, [0, 90]],
  ['a little', false, [20, 20, 20, 20, 20, 20]],
])('a test that waits for a core %s is starved: %s', (_, expected, waits) => {
  expect(isStarved(waits.map((waitMs) => ({ spanMs: 100, waitMs })))).toBe(expected);
});

test('a withheld verdict tells both results, and the line that settles it', () => {
  expect(settle({ passing: [4] }).failure).toMatchObject({
    cause: 'unconfirmed',
    message:
      'the test passes when its package runs as plain Go, but fails in the simulation with 8 of 9 seeds: no value',
    hint: expect.stringContaining('"realClock": ["kv"]'),
  });
});

test('no hidden test runs in the process that gives a public test its result', () => {
  const open = { ...ORIGINAL, hasRealClock: true } as const;
  const hidden = { ...open, name: 'TestSecret', isHidden: true } as const;
  const chosen = [hidden, open, { ...open, package: 'raft', name: 'TestVote' }, { ...ORIGINAL, name: 'TestGet' }];
  expect(companionsOf(open, chosen).names).toEqual(['TestPut']);
  expect(companionsOf(hidden, chosen).names).toEqual(['TestSecret', 'TestPut']);
});
