import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { known } from '../../src/base/assert.ts';
import { asInGrading, repeatingAtLimit, withAnswers } from '../../src/runner/verdict/judge-results.ts';
import type { TestRuns } from '../../src/runner/verdict/referee.ts';
import { needsRun } from '../../src/runner/verdict/repeats.ts';
import {
  type FinishedRun,
  type PlannedRun,
  type RunResult,
  skippedResult,
} from '../../src/runner/verdict/run-result.ts';
import { judgeSeed, type SeedFacts, TEST_RULINGS } from '../../src/runner/verdict/test-rulings.ts';
import { STEPS_END } from '../../src/testkit/lab-test/failure.ts';
import type { LabTest } from '../../src/testkit/lab-test/lab-test.ts';
import { checkProperty } from '../property.ts';
import {
  ended,
  original,
  originalTest,
  outcomeOf,
  PASSED,
  PORT,
  STATUSES,
  type Status,
  withoutRow,
} from './builders.ts';

const FAILED = ended('failed');
const UNDECIDED = ended('inconclusive');
const OUT_OF_MEMORY = ended('oom');
const OUT_OF_TIME = ended('timeout', { cause: 'cpu-limit' });
const LONG_STEP = ended('livelock', { property: STEPS_END });
const UNBUILT = ended('build-error', { kind: 'build' });
const onRealClock = (run: RunResult): RunResult => ({ ...run, realClock: 'sockets' });

function run(status: Status, digest = 'd', message = 'm'): RunResult {
  return { ...(status === 'passed' ? PASSED : ended(status, { kind: 'safety', message })), events: 0, digest };
}

/** `referee.test.ts` has the other cases. */
const PASSES_AS_PLAIN_GO: TestRuns = {
  original: original(),
  seeds: [1],
  withSeed: () => FAILED,
  plain: PASSED,
  siblings: () => [],
};

const SEEDS: [title: string, outcome: string, SeedFacts][] = [
  ['a failure that happens again', 'failed', { runs: [FAILED, FAILED], repeats: 'failures' }],
  ['a failure and a pass', 'failed by single-failure-counts', { runs: [FAILED, PASSED] }],
  ['two different passes', 'harness-error by runs-differ', { runs: [run('passed', 'a'), run('passed', 'b')] }],
  [
    'one run that exceeds its budget, and one whose CPU time ends first',
    'livelock',
    { runs: [run('livelock', 'a'), { ...OUT_OF_TIME, digest: 'b' }] },
  ],
  [
    'two different passes on the real clock',
    'passed',
    { runs: [run('passed', 'a'), run('passed', 'b')].map(onRealClock) },
  ],
  [
    'a failure that plain Go lacks',
    'inconclusive by plain-go-disagrees',
    { runs: [FAILED], referee: PASSES_AS_PLAIN_GO },
  ],
  ['a build error', 'build-error', { runs: [UNBUILT] }],
];

it.each(SEEDS)('a seed with %s counts as %s', (_, outcome, facts) => {
  expect(outcomeOf(known(judgeSeed(facts).run, 'verdict'))).toBe(outcome);
});

const unitVerdict = (runs: RunResult[]) => judgeSeed({ runs, repeats: 'failures' }).run;

describe('the second run', () => {
  it('is for whatever did not pass', () => {
    expect(STATUSES.filter((status) => needsRun([run(status)]))).toEqual(STATUSES.slice(1));
    expect(needsRun([])).toBe(true);
    expect(unitVerdict([run('failed')])).toBeUndefined();
  });

  it('confirms a failure that happens again', () => {
    expect(unitVerdict([run('failed'), run('failed')])).toMatchObject({ status: 'failed', digest: 'd' });
  });

  it('lets limits of the machine strike at another place, or before another limit, but not in place of a failed check', () => {
    expect(unitVerdict([run('oom', 'a'), run('oom', 'b')])?.status).toBe('oom');
    expect(unitVerdict([run('oom', 'a'), run('livelock', 'a')])?.status).toBe('livelock');
    const told = (a: RunResult, b: RunResult) => unitVerdict([a, b])?.failure?.message;
    expect(told(run('oom', 'a'), run('oom', 'b'))).toBe('m');
    expect(told(run('oom', 'a'), run('livelock', 'a'))).toBe('m');
    expect(told(run('oom', 'a'), run('livelock', 'b'))).toBe('m');
    expect(told(run('crashed', 'a'), run('livelock', 'b'))).toContain('ran differently');
    expect(told(run('oom', 'a'), run('failed', 'a'))).toContain('ran differently');
  });

  it('takes no failure back: what fails once counts, and says so', () => {
    const verdicts = [
      unitVerdict([run('failed', 'aaa'), run('passed', 'bbb')]),
      unitVerdict([run('passed', 'bbb'), run('failed', 'aaa')]),
    ];
    expect(verdicts[0]).toEqual(verdicts[1]);
    expect(verdicts[0]?.status).toBe('failed');
    expect(verdicts[0]?.failure?.message).toMatchInlineSnapshot(
      `"m (once; the same code ran differently with the same seed and passed: a single failure counts)"`,
    );
    expect(unitVerdict([run('failed'), run('passed'), run('passed')])?.status).toBe('failed');
    expect(unitVerdict([run('harness-error', 'a'), run('failed', 'b')])).toEqual(run('failed', 'b'));
  });

  it('blames the harness where no run failed, and they differ', () => {
    expect(unitVerdict([run('harness-error', 'a'), run('passed', 'b')])).toEqual(run('harness-error', 'a'));
    expect(unitVerdict([run('passed', 'a'), run('passed', 'b')])?.failure?.message).toMatchInlineSnapshot(
      `"the same code ran differently with the same seed: in one run, passed after 0 events (digest a); in another, passed after 0 events (digest b)"`,
    );
  });
});

const ANY_RUN = fc
  .tuple(fc.constantFrom(...STATUSES), fc.constantFrom('a', 'b'), fc.string())
  .map((each) => run(...each));

checkProperty(
  'the order in which runs came in does not show in the verdict',
  fc.property(ANY_RUN, ANY_RUN, (a, b) => {
    expect(unitVerdict([b, a])).toEqual(unitVerdict([a, b]));
  }),
);

const OVERRULED = 'passed by limit-overruled';

const LIMITS: [title: string, outcome: string, runs: RunResult[], seeksRaces?: boolean][] = [
  ['a pass', 'passed', [PASSED]],
  ['a failed check', 'failed', [FAILED]],
  ['a limit on the real clock', 'timeout', [onRealClock(OUT_OF_TIME)]],
  ['too little memory, and then a pass', OVERRULED, [OUT_OF_MEMORY, PASSED]],
  ['too little CPU time, and then a pass', OVERRULED, [OUT_OF_TIME, PASSED]],
  ['a long step, and then a pass', OVERRULED, [LONG_STEP, PASSED]],
  ['a limit in both runs', 'timeout', [OUT_OF_TIME, OUT_OF_TIME]],
  ['a limit, and then a pass on the real clock', 'oom by single-failure-counts', [OUT_OF_MEMORY, onRealClock(PASSED)]],
  [
    'a limit with the race detector, and then a failed check',
    'failed by detector-at-limit',
    [OUT_OF_TIME, FAILED],
    true,
  ],
  [
    'a limit with the race detector, and then no verdict',
    'inconclusive by detector-at-limit',
    [OUT_OF_TIME, UNDECIDED],
    true,
  ],
  ['a limit without it, and then a failed check', 'failed by single-failure-counts', [OUT_OF_TIME, FAILED]],
];

it.for(LIMITS)('an autograder settles %s as %s', async ([, outcome, runs, seeksRaces = false]) => {
  const made: PlannedRun[] = [];
  const { run } = await repeatingAtLimit({ test: PORT, seed: 1, seeksRaces }, async (plannedRun) => ({
    plannedRun,
    run: known(runs[made.push(plannedRun) - 1], 'further run'),
  }));
  expect(outcomeOf(run)).toBe(outcome);
  expect(made.map((each) => each.seeksRaces)).toEqual([seeksRaces, false].slice(0, runs.length));
});

const OF_MIT = originalTest({}, { followsYear: true, ports: [PORT] });
const WITHOUT_POINTS = { ...PORT, points: 0 };

function seedsOf(test: LabTest, runs: RunResult[], more: Partial<PlannedRun> = {}): FinishedRun[] {
  return runs.map((run, index) => ({ plannedRun: { test, seed: index + 1, ...more }, run }));
}

const outcomesOf = (results: FinishedRun[]) => results.map(({ run }) => outcomeOf(run));
const stoppedAfter = (virtualMs: number) => [ended('timeout', {}, { virtualMs })];
const IN_JOB: Partial<PlannedRun> = { together: { names: ['TestPut'], budgetMs: 20_000 } };

const GRADED: [title: string, outcomes: string[], FinishedRun[]][] = [
  ['two seeds', ['passed', 'failed'], seedsOf(OF_MIT, [PASSED, FAILED])],
  ['two seeds on the real clock', ['passed by real-clock-once'], seedsOf(OF_MIT, [PASSED, FAILED].map(onRealClock))],
  ['a run that the end of the job has stopped', ['skipped by job-ended'], seedsOf(OF_MIT, stoppedAfter(5_000), IN_JOB)],
  ['a run at the test’s own time limit', ['timeout'], seedsOf(OF_MIT, stoppedAfter(600_000), IN_JOB)],
  ['an early hang in the simulation', ['timeout'], seedsOf(OF_MIT, stoppedAfter(5_000))],
  ['a test with points but no verdict', ['inconclusive'], seedsOf(PORT, [UNDECIDED])],
  ['a test without points', ['skipped by nothing-at-stake', 'failed'], seedsOf(WITHOUT_POINTS, [UNDECIDED, FAILED])],
];

it.each(GRADED)('an autograder counts %s as %j', (_, outcomes, results) => {
  expect(outcomesOf(asInGrading(results, ({ points }) => points === 0))).toEqual(outcomes);
});

const AT_OUR_LIMIT = seedsOf(OF_MIT, [{ ...UNDECIDED, noVerdict: 'out of memory' }]);
const ANSWERED = 'skipped by answered-by-another-run';
const PAUSED: Partial<PlannedRun> = { variation: { strategy: { name: 'holds', salt: 1 } } };

const ANSWERS: [title: string, outcome: string, others: FinishedRun[]][] = [
  ['no other run', 'inconclusive', []],
  ['another seed that passes', ANSWERED, seedsOf(OF_MIT, [PASSED], { seed: 2 })],
  ['a port that fails', ANSWERED, seedsOf(PORT, [FAILED])],
  ['a port that is still to come', ANSWERED, [skippedResult({ test: PORT, seed: 1 }, 'pending')]],
  ['another test of ours', 'inconclusive', seedsOf({ ...PORT, id: '2A/other' }, [PASSED])],
  ['a pass with paused goroutines', 'inconclusive', seedsOf(OF_MIT, [PASSED], PAUSED)],
  ['a pass of another test', 'inconclusive', seedsOf(originalTest({ name: 'TestGet' }), [PASSED])],
];

it.each(ANSWERS)('beside %s, MIT’s test at our limit counts as %s', (_, outcome, others) => {
  expect(outcomesOf(withAnswers([...AT_OUR_LIMIT, ...others]))).toEqual([outcome, ...outcomesOf(others)]);
});

it('every ruling on a test has a row', () => {
  const outcomes = [...SEEDS, ...LIMITS, ...GRADED, ...ANSWERS].flatMap(([, outcome]) => outcome);
  expect(withoutRow(TEST_RULINGS, outcomes)).toEqual([]);
});
