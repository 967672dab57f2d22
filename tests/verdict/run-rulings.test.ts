import { describe, expect, it } from 'vitest';
import { known } from '../../src/base/assert.ts';
import { atomicOutput, cleanAfterStraggler, cleanOutput } from '../../src/labs/mapreduce/contract.ts';
import { parseToken } from '../../src/runner/execution/token.ts';
import { withCourseStatus } from '../../src/runner/verdict/course-status.ts';
import type { PlannedRun, RunResult } from '../../src/runner/verdict/run-result.ts';
import { judgeRun, type PlayRun, RUN_RULINGS } from '../../src/runner/verdict/run-rulings.ts';
import { noDataRace, noUncaughtError } from '../../src/testkit/contract/all-labs.ts';
import { NO_DATA_RACE } from '../../src/testkit/lab-test/data-races.ts';
import { naming } from '../../src/testkit/lab-test/failure.ts';
import type { LabTest } from '../../src/testkit/lab-test/lab-test.ts';
import { SIMULATED_CALLS } from '../../src/testkit/lab-test/lacking-calls.ts';
import { OUR_CODE_WORKS } from '../../src/testkit/lab-test/our-panic.ts';
import type { RunFailure } from '../../src/testkit/lab-test/test-run.ts';
import { worded } from '../../src/testkit/lab-test/worded.ts';
import { electionSafety, higherTermWins, leaderElection } from '../../src/testkit/raft/contract.ts';
import { COURSE, ended, originalTest, outcomeOf, PASSED, PORT, type Status, withoutRow } from './builders.ts';

const OURS: PlannedRun = { test: PORT, seed: 1 };
const SEARCH = parseToken(COURSE, '2A/search@1');

/** The course's tester never slows a clock down. */
const SLOW_CLOCK: Partial<RunResult> = {
  faults: [{ position: 0, atMs: 0, fault: { kind: 'clock', node: 0, rate: 0.4 } }],
};

const OUT_OF_EVENTS = ended('inconclusive', { kind: 'vacuous', cause: 'event-limit' });
const LACKING_CALL = ended('inconclusive', { property: SIMULATED_CALLS });
const OUR_PANIC = ended('inconclusive', { property: OUR_CODE_WORKS });
const noFurtherRun: PlayRun = () => expect.unreachable('no further run is needed');

const EXCUSED = 'passed by fault-outside-contract';
const LEFT_OPEN = 'inconclusive by repeat-undecided';

const REPEATS: [title: string, outcome: string, repeat: RunResult][] = [
  ['passes', EXCUSED, PASSED],
  ['passes all checks, but misses that fault', EXCUSED, ended('inconclusive', { kind: 'vacuous' })],
  ['is too hard for the checker', LEFT_OPEN, ended('inconclusive', { kind: 'safety' })],
  ['runs out of events', LEFT_OPEN, OUT_OF_EVENTS],
  ['ends with an error of labs', LEFT_OPEN, ended('harness-error')],
  ['makes a call that labs lacks', LEFT_OPEN, LACKING_CALL],
  ['has a panic of ours', LEFT_OPEN, OUR_PANIC],
  ['has only a data race', EXCUSED, ended('failed', { property: NO_DATA_RACE })],
  ['fails', 'failed by repeat-counts', ended('failed')],
  ['breaks another rule', 'failed by repeat-counts', ended('failed', naming(electionSafety))],
  ['crashes', 'crashed by repeat-counts', ended('crashed')],
  ['hangs', 'timeout by repeat-counts', ended('timeout')],
];

describe('a failure under a fault that the course never has', () => {
  it.each(REPEATS)('if the seed %s without that fault, is judged as %s', async (_, outcome, without) => {
    const run = await judgeRun(OURS, ended('failed', {}, SLOW_CLOCK), async (plannedRun) => {
      expect(plannedRun).toMatchObject({ seed: 1, stopsRepeats: false, variation: { omittedKinds: ['clock'] } });
      return without;
    });
    expect(outcomeOf(run)).toBe(outcome);
    expect(run.findings?.map(({ reason }) => reason)).toEqual(outcome === EXCUSED ? ['advice'] : undefined);
  });

  it.each<[string, Partial<RunFailure>, typeof electionSafety, string[]]>([
    ['the same rule', naming(electionSafety), electionSafety, ['waived']],
    ['a special case of its rule', naming(leaderElection), higherTermWins, ['waived']],
    ['a wider rule', naming(higherTermWins), leaderElection, ['advice', 'waived']],
    ['another rule', {}, electionSafety, ['advice', 'waived']],
  ])('has the warning of its repeat if that passes only because %s is waived', async (_, first, rule, reasons) => {
    const seen = { ...naming(rule), message: 'two servers lead' };
    const waived = {
      ...known(ended('failed', seen).failure ?? undefined, 'failure'),
      evidence: [{ event: 7, node: 0, role: 'mistake', text: 'server 0 leads' }],
      reason: 'waived',
      key: 'k',
    } as const;
    const failed = ended('failed', first, SLOW_CLOCK);
    const run = await judgeRun(OURS, failed, async () => ({ ...PASSED, findings: [waived] }));
    expect([outcomeOf(run), run.findings?.map(({ reason }) => reason)]).toEqual([EXCUSED, reasons]);
    expect(run.findings?.at(-1)).toMatchObject({ ...seen, evidence: [] });
  });

  it('stays a warning in the search if the repeat runs out of events, since such a run never counts', async () => {
    const run = await judgeRun(SEARCH, ended('failed', {}, SLOW_CLOCK), async () => OUT_OF_EVENTS);
    expect([outcomeOf(run), run.findings]).toMatchObject([EXCUSED, [{ reason: 'advice' }]]);
  });

  it.each<[string, PlannedRun, RunResult]>([
    ['it breaks safety', OURS, ended('failed', { kind: 'safety' }, SLOW_CLOCK)],
    ['it is a deadlock', OURS, ended('failed', { cause: 'deadlock' }, SLOW_CLOCK)],
    ['it has used up the memory', OURS, ended('oom', {}, SLOW_CLOCK)],
    ['it has used up the CPU time', OURS, ended('timeout', { cause: 'cpu-limit' }, SLOW_CLOCK)],
    ['it has used up its budget', OURS, ended('livelock', {}, SLOW_CLOCK)],
    ['the checks are strict', { ...OURS, variation: { checks: 'strict' } }, ended('failed', {}, SLOW_CLOCK)],
  ])('counts at once if %s', async (_, plannedRun, run) => {
    const judged = await judgeRun(plannedRun, run, noFurtherRun);
    expect([outcomeOf(judged), judged.failure]).toMatchObject([run.status, run.failure]);
  });
});

const HANG = ended('failed', {}, { hangsUnder: 'messages from server 0 to server 1 are lost' });

const SECOND_WAITS: [title: string, outcome: string, repeat: RunResult][] = [
  ['ends', 'passed by hang-ends-with-faults', PASSED],
  ['times out, too', 'failed by fails-without-faults', ended('failed')],
  ['shows a wrong value', 'failed by fails-without-faults', ended('failed', { kind: 'safety' })],
  ['meets an error of labs', LEFT_OPEN, ended('harness-error')],
];

describe('a hang under faults that its test has not declared', () => {
  it.each(SECOND_WAITS)('if the wait without them %s, is judged as %s', async (_, outcome, repeat) => {
    const run = await judgeRun(OURS, HANG, async ({ variation }) => {
      expect(variation).toEqual({ waitsAgain: true });
      return repeat;
    });
    expect(outcomeOf(run)).toBe(outcome);
    expect(run.failure ? worded(run.failure).actual : run.findings?.[0]?.conditions).toContain(
      outcome === LEFT_OPEN ? '' : HANG.hangsUnder,
    );
  });

  it('counts at once if the checks are strict', async () => {
    expect(outcomeOf(await judgeRun({ ...OURS, variation: { checks: 'strict' } }, HANG, noFurtherRun))).toBe('failed');
  });
});

const DELAYED = parseToken(COURSE, '2A/re-election@1~priorities.1');
const OF_STAFF: PlannedRun = { test: originalTest(), seed: 1 };
const OF_MIT: PlannedRun = { test: originalTest({}, { followsYear: true }), seed: 1 };
const paused = (test: LabTest): PlannedRun => ({ ...parseToken(COURSE, '2A/re-election@1~holds.1'), test });
const WITH_DEADLINES = paused(originalTest({ hasKnownDeadlines: true }, { followsYear: true }));
const AT_OUR_LIMIT = 'inconclusive by course-test-at-our-limit';

const WAIVING = {
  ...OURS,
  variation: { checks: 'strict', waived: [cleanOutput.id, noUncaughtError.id, OURS.test.property.id] },
} as const;
const IN_GO = { assignment: 2022 };

const SINGLE_RUNS: [title: string, outcome: string, PlannedRun, RunResult][] = [
  ['a pass', 'passed', OURS, PASSED],
  ['a failure', 'failed', OURS, ended('failed')],
  ['a test without a verdict', 'inconclusive', OURS, ended('inconclusive')],
  ['a rule that only warns in Go', 'passed by rule-only-warns', OURS, ended('failed', naming(atomicOutput), IN_GO)],
  ['the same in TypeScript', 'failed', OURS, ended('failed', naming(atomicOutput), { assignment: 'instructions' })],
  ['a data race under --race', 'failed', OURS, ended('failed', naming(noDataRace), IN_GO)],
  [
    'a waived rule that has ended the run',
    'failed by waived-but-unanswered',
    WAIVING,
    ended('failed', naming(cleanOutput)),
  ],
  ['a special case of it', 'failed by waived-but-unanswered', WAIVING, ended('failed', naming(cleanAfterStraggler))],
  ['a waived crash', 'crashed by waived-but-unanswered', WAIVING, ended('crashed', naming(noUncaughtError))],
  ['another rule', 'failed', WAIVING, ended('failed', naming(electionSafety))],
  ['a failing search', 'failed', SEARCH, ended('failed')],
  ['a search without a verdict', 'passed by search-run-undecided', SEARCH, ended('inconclusive')],
  ['a search with a call that labs lacks', 'inconclusive', SEARCH, LACKING_CALL],
  ['a search with a panic of ours', 'inconclusive', SEARCH, OUR_PANIC],
  ['a search that was stopped', 'inconclusive', SEARCH, ended('inconclusive', { cause: 'repeats' })],
  ['slowness under delayed messages', 'inconclusive by delayed-messages', DELAYED, ended('failed')],
  ['a deadlock under delayed messages', 'failed', DELAYED, ended('failed', { cause: 'deadlock' })],
  ['a livelock under delayed messages', 'livelock', DELAYED, ended('livelock')],
  ['a violation of safety under delayed messages', 'failed', DELAYED, ended('failed', { kind: 'safety' })],
  ['a failure of MIT’s test', 'failed', OF_MIT, ended('failed')],
  ['MIT’s test at our limit of memory', AT_OUR_LIMIT, OF_MIT, ended('oom')],
  ['MIT’s test at our limit of CPU time', AT_OUR_LIMIT, OF_MIT, ended('timeout', { cause: 'cpu-limit' })],
  ['the staff’s test at their own limit', 'oom', OF_STAFF, ended('oom')],
  ['a failure with holds, if the test’s deadlines are known,', 'failed', WITH_DEADLINES, ended('failed')],
  [
    'a failure with holds that cannot be replayed',
    'passed by paused-run-cut-off',
    WITH_DEADLINES,
    ended('failed', {}, { events: 0 }),
  ],
  ['a failure with holds in an unknown test', 'passed by unknown-deadlines', paused(OF_MIT.test), ended('failed')],
];

it.each(SINGLE_RUNS)('%s is judged as %s', async (_, outcome, plannedRun, run) => {
  expect(outcomeOf(await judgeRun(plannedRun, run, noFurtherRun))).toBe(outcome);
});

it('every ruling on a run has a row', () => {
  const outcomes = [...REPEATS, ...SECOND_WAITS, ...SINGLE_RUNS].map(([, outcome]) => outcome);
  expect(withoutRow(RUN_RULINGS, outcomes)).toEqual([]);
});

it.each<[string, Status | undefined, Partial<RunFailure>, PlayRun]>([
  ['one of the course’s checks', undefined, {}, noFurtherRun],
  ['a data race', 'passed', { property: NO_DATA_RACE }, noFurtherRun],
  ['the final phase', 'passed', { isInEnding: true }, noFurtherRun],
  ['only a stricter check', 'passed', { isBeyondCourse: true }, async () => PASSED],
  ['a stricter check before one of the course’s', 'failed', { isBeyondCourse: true }, async () => ended('failed')],
])('if %s fails a port, the course’s separate verdict is %s', async (_, expected, failure, playRun) => {
  expect((await withCourseStatus(OURS, ended('failed', failure), playRun)).courseStatus).toBe(expected);
});
