import { describe, expect, it } from 'vitest';
import { findTest } from '../../src/config/names.ts';
import { parseToken } from '../../src/execution/token.ts';
import { findCourse } from '../../src/labs/courses/registry.ts';
import { NO_DATA_RACE } from '../../src/testkit/lab-test/data-races.ts';
import { SIMULATED_CALLS } from '../../src/testkit/lab-test/lacking-calls.ts';
import { OUR_CODE_WORKS } from '../../src/testkit/lab-test/our-panic.ts';
import { withCourseStatus } from '../../src/verdict/course-status.ts';
import { EMPTY_RUN } from '../../src/verdict/run-result.ts';
import { judgeRun } from '../../src/verdict/run-rulings.ts';

const course = findCourse('2022');
const PORT = { test: findTest(course, '2A/re-election'), seed: 1 };
const SEARCH = parseToken(course, '2A/search@1');
const HOLDS = parseToken(course, '2A/re-election@1~holds.1').variation;

/** The course's tester never slows a clock down. */
const SLOW_CLOCK = { faults: [{ fault: { kind: 'clock', node: 0, rate: 0.4 } }] };

const PASSED = { ...EMPTY_RUN, events: 10, status: 'passed', failure: null };
const ended = (status, failure = {}, more = {}) => ({
  ...PASSED,
  status,
  failure: { kind: 'liveness', property: 'a leader is elected', message: 'no leader', ...failure },
  ...more,
});
const OUT_OF_EVENTS = ended('inconclusive', { kind: 'vacuous', cause: 'event-limit' });
const noFurtherRun = () => expect.unreachable('no further run is needed');

describe('a failure under a fault that the course never has', () => {
  it.each([
    ['passes', 'passed', PASSED],
    ['passes all checks, but misses that fault', 'passed', ended('inconclusive', { kind: 'vacuous' })],
    ['is too hard for the checker', 'inconclusive', ended('inconclusive', { kind: 'safety' })],
    ['runs out of events', 'inconclusive', OUT_OF_EVENTS],
    ['ends with an error of labs', 'inconclusive', ended('harness-error')],
    ['makes a call that labs lacks', 'inconclusive', ended('inconclusive', { property: SIMULATED_CALLS })],
    ['has a panic of ours', 'inconclusive', ended('inconclusive', { property: OUR_CODE_WORKS })],
    ['has only a data race', 'passed', ended('failed', { property: NO_DATA_RACE })],
    ['fails', 'failed', ended('failed')],
    ['crashes', 'failed', ended('crashed')],
    ['hangs', 'failed', ended('timeout')],
  ])('if the seed %s without that fault, is judged as %s', async (_, status, without) => {
    const run = await judgeRun(PORT, ended('failed', {}, SLOW_CLOCK), async (plannedRun) => {
      expect(plannedRun).toMatchObject({ seed: 1, stopsRepeats: false, variation: { omittedKinds: ['clock'] } });
      return without;
    });
    expect(run.status).toBe(status);
    expect(run.findings?.map(({ reason }) => reason)).toEqual(status === 'passed' ? ['advice'] : undefined);
  });

  it('stays a warning in the search if the repeat runs out of events, since such a run never counts', async () => {
    const run = await judgeRun(SEARCH, ended('failed', {}, SLOW_CLOCK), async () => OUT_OF_EVENTS);
    expect(run).toMatchObject({ status: 'passed', findings: [{ reason: 'advice' }] });
  });

  it.each([
    ['it breaks safety', PORT, ended('failed', { kind: 'safety' }, SLOW_CLOCK)],
    ['it is a deadlock', PORT, ended('failed', { cause: 'deadlock' }, SLOW_CLOCK)],
    ['it has used up the memory', PORT, ended('oom', {}, SLOW_CLOCK)],
    ['the checks are strict', { ...PORT, variation: { checks: 'strict' } }, ended('failed', {}, SLOW_CLOCK)],
  ])('counts at once if %s', async (_, plannedRun, run) => {
    expect(await judgeRun(plannedRun, run, noFurtherRun)).toMatchObject({ status: run.status, failure: run.failure });
  });
});

const DELAYED = parseToken(course, '2A/re-election@1~priorities.1');
const original = (more, variation) => ({
  test: { ...PORT.test, original: {}, ports: [], ...more },
  seed: 1,
  variation,
});
const WITH_DEADLINES = original({ original: { hasKnownDeadlines: true } }, HOLDS);

it.each([
  ['a pass', 'passed', PORT, PASSED],
  ['a failure', 'failed', PORT, ended('failed')],
  ['a test without a verdict', 'inconclusive', PORT, ended('inconclusive')],
  ['a failing search', 'failed', SEARCH, ended('failed')],
  ['a search without a verdict', 'passed', SEARCH, ended('inconclusive')],
  [
    'a search with a call that labs lacks',
    'inconclusive',
    SEARCH,
    ended('inconclusive', { property: SIMULATED_CALLS }),
  ],
  ['a search with a panic of ours', 'inconclusive', SEARCH, ended('inconclusive', { property: OUR_CODE_WORKS })],
  ['a search that was stopped', 'inconclusive', SEARCH, ended('inconclusive', { cause: 'repeats' })],
  ['slowness under delayed messages', 'inconclusive', DELAYED, ended('failed')],
  ['a deadlock under delayed messages', 'failed', DELAYED, ended('failed', { cause: 'deadlock' })],
  ['a livelock under delayed messages', 'livelock', DELAYED, ended('livelock')],
  ['a violation of safety under delayed messages', 'failed', DELAYED, ended('failed', { kind: 'safety' })],
  ['a failure of MIT’s test', 'failed', original(), ended('failed')],
  ['MIT’s test at our limit of memory', 'inconclusive', original(), ended('oom')],
  ['MIT’s test at our limit of CPU time', 'inconclusive', original(), ended('timeout', { cause: 'cpu-limit' })],
  ['the staff’s test at their own limit', 'oom', original({ ports: undefined }), ended('oom')],
  ['a failure with holds, if the test’s deadlines are known,', 'failed', WITH_DEADLINES, ended('failed')],
  ['a failure with holds that cannot be replayed', 'passed', WITH_DEADLINES, ended('failed', {}, { events: 0 })],
  ['a failure with holds in an unknown test', 'passed', original({}, HOLDS), ended('failed')],
])('%s is judged as %s', async (_, status, plannedRun, run) => {
  expect((await judgeRun(plannedRun, run, noFurtherRun)).status).toBe(status);
});

it.each([
  ['one of the course’s checks', undefined, {}, noFurtherRun],
  ['a data race', 'passed', { property: NO_DATA_RACE }, noFurtherRun],
  ['the final phase', 'passed', { isInEnding: true }, noFurtherRun],
  ['only a stricter check', 'passed', { isBeyondCourse: true }, () => PASSED],
  ['a stricter check before one of the course’s', 'failed', { isBeyondCourse: true }, () => ended('failed')],
])('if %s fails a port, the course’s separate verdict is %s', async (_, expected, failure, playRun) => {
  expect((await withCourseStatus(PORT, ended('failed', failure), playRun)).courseStatus).toBe(expected);
});
