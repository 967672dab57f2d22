import { planRuns } from '../../../src/execution/plan.ts';
import { schedule } from '../../../src/execution/schedule/schedule.ts';
import { withSearchRuns } from '../../../src/execution/search/search-runs.ts';
import { unbuiltRun } from '../../../src/execution/unbuilt-run.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { EMPTY_RUN } from '../../../src/verdict/run-result.ts';

export const course = findCourse('2026');

/** Our runs of 3A, with three seeds and the search. */
export const OURS = withSearchRuns(
  planRuns({ course, parts: ['3A'], pattern: undefined, seed: 1, seeds: 3 }),
  course,
  undefined,
  true,
);

/** The rules of `labs test` in a pipe, and in a terminal. */
export const PIPE = {
  budgetScale: 1,
  addsSeeds: true,
  settlesDoubts: true,
  seeksLuck: true,
  endsAtLimits: true,
  skipsStalls: true,
};
export const TERMINAL = { ...PIPE, stopsAt: 'course' };

export const COURSE_NAMES = ['TestInitialElection3A', 'TestReElection3A', 'TestManyElections3A'];

/** The first runs of some tests of a handout. */
export function originals(names = COURSE_NAMES, machine = 'native') {
  const entry = { name: 'raft1', machine };
  return names.map((name) => {
    const id = `${/\d[A-D]$/.exec(name)?.[0] ?? '3A'}/${name}`;
    const test = { id, name: id, title: name, courseName: name, isExtra: false, entry, original: { name, machine } };
    const ports = course.tests.filter(({ courseName }) => courseName === name);
    return { test: { ...test, ports, lab: OURS[0].test.entry }, seed: 1 };
  });
}

/** @param facts of the failure, if the status has one. */
export function runWith(status = 'passed', events = 1_000, facts = {}) {
  const failure = ['passed', 'skipped'].includes(status)
    ? null
    : { ...unbuiltRun(status).failure, kind: 'safety', ...facts };
  return { ...EMPTY_RUN, status, failure, events, virtualMs: 1_000 };
}

export const nameOf = ({ test, seed }) => `${test.id.slice('3A/'.length)} ${seed}`;

/**
 * Makes the runs that are due, until none is left.
 *
 * @param runOf gives undefined for a run that passes.
 * @param pick chooses the run that ends next.
 */
export function playAll(plan, rules, runOf, pick = ({ due }) => due[0]) {
  const ended = new Map();
  for (;;) {
    const current = schedule(plan, ended, rules);
    if (current.due.length === 0) return { made: [...ended.keys()], results: [...current.results.values()] };
    const plannedRun = pick(current);
    const run = runOf(plannedRun) ?? runWith();
    ended.set(plannedRun, { plannedRun, run, work: run.events });
  }
}
