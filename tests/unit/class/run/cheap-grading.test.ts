import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ClassResults } from '../../../../src/class/record/class-results.ts';
import type { UnitRun } from '../../../../src/class/record/journal-record.ts';
import { openUnits } from '../../../../src/class/record/needed-units.ts';
import { type Unit, unitsOf } from '../../../../src/class/record/units.ts';
import { Costs } from '../../../../src/class/run/costs.ts';
import { settleUnits } from '../../../../src/class/run/settle-units.ts';
import { bundleOf, unitsOfShard } from '../../../../src/class/run/shard.ts';
import { checkProperty } from '../../../property.ts';
import { classOf, run, SPEC } from '../grades/small-class.ts';

const [PASSES, FAILS] = [run('passed'), run('failed')];
const OUT_OF_MEMORY = run('oom');
const FAILS_STRICTER_CHECK = { ...FAILS, courseStatus: 'passed' };

const placeOf = ({ seed, isHeldOut }: Unit) => (isHeldOut ? 2 : seed - 1);

/** Grades some code with an executor that makes one run at a time. Returns the units in the order in which they have run. */
async function settle(
  codes: string[],
  runOf: (unit: Unit, attempt: number) => UnitRun,
  { spec = SPEC, msOf = (_: Unit) => 1, runsMax = Number.POSITIVE_INFINITY, results = new ClassResults([]) } = {},
) {
  const units = unitsOf(
    spec,
    codes.map((digest) => ({ digest })),
  );
  const costs = new Costs(units, openUnits(spec, units, results), results.units);
  const made: Unit[] = [];
  let settled = 0;
  await settleUnits({
    spec,
    units,
    results,
    costs,
    executor: {
      async run(pending, onResult, isWanted) {
        for (const unit of pending) {
          if (made.length === runsMax || isWanted?.(unit) === false) continue;
          made.push(unit);
          await onResult({ key: unit.key, run: runOf(unit, unit.attempt), durationMs: msOf(unit) });
        }
      },
      close: async () => undefined,
    },
    record: async (record) => results.record(record),
    onResult: (count) => {
      settled += count;
    },
  });
  return { made, results, costs, settled, open: openUnits(spec, units, results) };
}

it.each([
  ['passes', { kind: 'all' }, [[PASSES], [PASSES], [PASSES]], [0, 1, 2]],
  ['fails at once', { kind: 'all' }, [[FAILS, FAILS]], [0, 0]],
  ['fails with its second seed', { kind: 'all' }, [[PASSES], [FAILS, PASSES]], [0, 1, 1]],
  ['reaches a limit only once', { kind: 'all' }, [[OUT_OF_MEMORY, PASSES], [PASSES], [PASSES]], [0, 0, 1, 2]],
  [
    'may still fail the course’s checks',
    { kind: 'all' },
    [
      [FAILS_STRICTER_CHECK, FAILS_STRICTER_CHECK],
      [FAILS, FAILS],
    ],
    [0, 1, 0, 1],
  ],
  ['can still pass twice', { kind: 'k-of-n', k: 2 }, [[FAILS, FAILS], [PASSES], [PASSES]], [0, 1, 2, 0]],
  ['cannot pass twice', { kind: 'k-of-n', k: 2 }, Array(2).fill([FAILS, FAILS]), [0, 1, 0, 1]],
  ['earns a share', { kind: 'proportional' }, Array(3).fill([FAILS, FAILS]), [0, 1, 2, 0, 1, 2]],
])('a test that %s gets only the runs that matter', async (_, rule, runs, expected) => {
  const spec = { ...SPEC, rule };
  const { made, open, settled } = await settle(['code'], (unit, attempt) => runs[placeOf(unit)][attempt - 1], { spec });
  expect(made.filter(({ testId }) => testId === '2A/re-election').map(placeOf)).toEqual(expected);
  expect({ open, settled }).toEqual({ open: [], settled: 6 });
});

it.each([
  ['passed', { digest: FAILS.digest, courseStatus: 'passed' }],
  ['harness-error', undefined],
])(
  'a repeat is told that the course’s checks have ended as %s only if that is a verdict',
  async (courseStatus, told) => {
    const { made } = await settle(['code'], () => ({ ...FAILS, courseStatus }));
    expect([made[0], made.at(-1)].map(({ confirms }) => confirms)).toEqual([undefined, told]);
  },
);

checkProperty(
  'results of needless seeds, as parallel jobs leave them, change nothing in the grades',
  fc.property(
    fc.array(fc.constantFrom('passed', 'failed', 'inconclusive', undefined), { minLength: 2, maxLength: 2 }),
    fc.nat(1),
    (later, passes) => {
      const withLater = (statuses) => {
        const fates = [...Array(passes).fill('passed'), 'failed', ...statuses];
        return classOf([{ id: 'ada', fate: (unit) => fates[placeOf(unit)] }]);
      };
      expect(withLater(later)).toEqual(withLater([]));
      expect(withLater(later).submissions[0]).toMatchObject({ status: 'graded', score: 0 });
    },
  ),
);

it('a shard has all seeds of a submission’s test', () => {
  const units = unitsOf(SPEC, [{ digest: 'code' }]);
  const shard = unitsOfShard(units, { index: 1, count: 3 }, () => 1, bundleOf(SPEC));
  expect(shard.map(placeOf)).toEqual([0, 1, 2]);
});

const CLASS = ['slowest', 'slow', ...Array.from({ length: 12 }, (_, i) => `quick ${i}`)];
const msOf = ({ submissionDigest }: Unit) => ({ slowest: 100_000, slow: 20_000 })[submissionDigest] ?? 100;
const endsOf = (made: Unit[]) => [...new Set(made.map((unit) => unit.submissionDigest).toReversed())].toReversed();

it('expensive submissions end last, the cheaper one first, and get all their runs', async () => {
  const { made, open } = await settle(['quick', ...CLASS], () => PASSES, { msOf });
  expect(endsOf(made)).toEqual(['quick', ...CLASS.slice(2), 'slow', 'slowest']);
  expect(made.findIndex(({ submissionDigest }) => submissionDigest === 'quick 0')).toBe(6 + 1 + 2);
  expect(open).toEqual([]);
});

it('a class in which everybody is as slow postpones only the first submission', async () => {
  const { made } = await settle(['a', 'b', 'c'], () => PASSES, { msOf: () => 20_000 });
  expect(endsOf(made)).toEqual(['b', 'c', 'a']);
});

it('after an interruption, the expensive submissions still wait, and the outlook counts their cost', async () => {
  const codes = ['quick', ...CLASS];
  const first = await settle(codes, () => PASSES, { msOf, runsMax: 13 * 6 + 3 });
  expect(first.costs.outlook().workLeft).toBeCloseTo((5 * 100 + 4 * 20) / (13 * 0.6 + 100 + 2 * 20));
  const { made, open } = await settle([...codes, 'new'], () => PASSES, { msOf, results: first.results });
  expect(endsOf(made)).toEqual(['new', 'slow', 'slowest']);
  expect(open).toEqual([]);
});
