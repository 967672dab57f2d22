import { expect } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { planRuns } from '../../../../src/runner/execution/plan.ts';
import type { ScheduleRules } from '../../../../src/runner/execution/schedule/rules.ts';
import { type Schedule, schedule } from '../../../../src/runner/execution/schedule/schedule.ts';
import { withSearchRuns } from '../../../../src/runner/execution/search/search-runs.ts';
import { unbuiltRun } from '../../../../src/runner/execution/unbuilt-run.ts';
import {
  EMPTY_RUN,
  type FinishedRun,
  type PlannedRun,
  type RunResult,
} from '../../../../src/runner/verdict/run-result.ts';
import { courseTestPasses } from '../../../../src/testkit/contract/all-labs.ts';
import type { MachineName } from '../../../../src/testkit/lab-test/original.ts';
import type { RunFailure } from '../../../../src/testkit/lab-test/test-run.ts';

export const course = findCourse('2026');

/** Our runs of 3A, with three seeds and the search. */
export const OURS = withSearchRuns(
  planRuns({ course, parts: ['3A'], pattern: undefined, seed: 1, seeds: 3 }),
  course,
  undefined,
  true,
);

/** The rules of `labs test` in a pipe, and in a terminal. */
export const PIPE: ScheduleRules = {
  addsSeeds: 'to failing',
  seeksLuck: true,
  endsAtLimits: true,
  skipsStalls: true,
};
/** The same with `--search`. */
export const SEARCHING: ScheduleRules = { ...PIPE, addsSeeds: 'to all' };
export const TERMINAL: ScheduleRules = { ...PIPE, stopsAt: 'course' };

export const COURSE_NAMES = ['TestInitialElection3A', 'TestReElection3A', 'TestManyElections3A'];

const OF_EVERY_ORIGINAL = {
  isExtra: false,
  points: 0,
  faults: [],
  property: courseTestPasses,
  prepare: () => expect.unreachable('an original is never prepared'),
};

/** The first runs of some tests of a handout. */
export function originals(names = COURSE_NAMES, machine: MachineName = 'native'): PlannedRun[] {
  const entry = { name: 'raft1', machine, exports: [], programs: {} };
  const lab = known(OURS[0], 'run of 3A').test.entry;
  return names.map((name) => {
    const id = `${/\d[A-D]$/.exec(name)?.[0] ?? '3A'}/${name}`;
    const original = { id, name, package: 'src/raft1', digest: '', ...(machine === 'native' && { machine }) };
    const test = { ...OF_EVERY_ORIGINAL, id, name: id, title: name, courseName: name, entry, original };
    const ports = course.tests.filter(({ courseName }) => courseName === name);
    const isLong = ports.some((port) => port.isLong);
    return { test: { ...test, kind: 'original', followsYear: true, isLong, ports, lab }, seed: 1 };
  });
}

/** @param facts of the failure, if the status has one. */
export function runWith(
  status: RunResult['status'] = 'passed',
  events = 1_000,
  facts: Partial<RunFailure> = {},
): RunResult {
  const failure: RunFailure | null = ['passed', 'skipped'].includes(status)
    ? null
    : { ...unbuiltRun(status).failure, kind: 'safety', ...facts };
  return { ...EMPTY_RUN, status, failure, events, virtualMs: 1_000 };
}

export const nameOf = ({ test, seed }: PlannedRun) => `${test.id.slice('3A/'.length)} ${seed}`;

/**
 * Makes the runs that are due, until none is left.
 *
 * @param runOf gives undefined for a run that passes.
 * @param pick chooses the run that ends next.
 */
export function playAll(
  plan: readonly PlannedRun[],
  rules: ScheduleRules,
  runOf: (plannedRun: PlannedRun) => RunResult | undefined,
  pick = ({ due }: Schedule) => known(due[0], 'due run'),
) {
  const ended = new Map<PlannedRun, FinishedRun>();
  for (;;) {
    const current = schedule(plan, ended, rules);
    if (current.due.length === 0) return { made: [...ended.keys()], results: [...current.results.values()] };
    const plannedRun = pick(current);
    const run = runOf(plannedRun) ?? runWith();
    ended.set(plannedRun, { plannedRun, run, work: run.events });
  }
}
