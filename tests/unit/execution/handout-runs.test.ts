import { expect, test } from 'vitest';
import { known } from '../../../src/base/assert.ts';
import { type PlannedRun, planRuns } from '../../../src/execution/plan.ts';
import { portRoles } from '../../../src/execution/port-roles.ts';
import { RunHistory } from '../../../src/execution/run-history.ts';
import { EMPTY_RUN, type RunResult } from '../../../src/execution/run-result.ts';
import { untestedGoNote } from '../../../src/execution/seeking-races.ts';
import { affordableRuns } from '../../../src/execution/spare-runs.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import type { LabTest } from '../../../src/testkit/lab-test/lab-test.ts';

const ports = planRuns({ course: findCourse('2026'), parts: ['3A'], pattern: undefined, seed: 1, seeds: 2 });

/** The first run of one of the handout's own tests. */
function ended(title: string, status: RunResult['status'], events: number) {
  const failure = status === 'passed' ? null : ({} as RunResult['failure']);
  const plannedRun: PlannedRun = { test: { id: `3A/${title}`, title } as LabTest, seed: 1 };
  return { plannedRun, run: { ...EMPTY_RUN, status, failure, events } };
}

function bought(...firsts: ReturnType<typeof ended>[]): string[] {
  const spare = firsts.flatMap(({ plannedRun }) => [2, 3, 4].map((seed) => ({ ...plannedRun, seed })));
  return affordableRuns(spare, firsts).map(({ test, seed }) => `${test.title} ${seed}`);
}

test('cheap tests get all their seeds beside one that is too dear, and a run on the real clock gets none', () => {
  const firsts = [ended('Dear', 'passed', 1e8), ended('Cheap', 'passed', 100), ended('Real', 'passed', 0)];
  expect(bought(...firsts)).toEqual(['Cheap 2', 'Cheap 3', 'Cheap 4']);
});

test('after a failure, only the failing tests get more seeds', () => {
  expect(bought(ended('Good', 'passed', 100), ended('Bad', 'failed', 200))).toEqual(['Bad 2', 'Bad 3', 'Bad 4']);
});

test('a test that hangs gets more seeds only if it is cheap', () => {
  const firsts = [ended('Good', 'passed', 100), ended('Polls', 'timeout', 1e6), ended('Blocks', 'timeout', 30)];
  expect(bought(...firsts)).toEqual(['Blocks 2', 'Blocks 3', 'Blocks 4']);
});

test('the port of a failed test runs first and keeps its seeds, and the port of a passed one runs last', () => {
  const handout = [ended('TestInitialElection3A', 'passed', 100), ended('TestManyElections3A', 'failed', 100)];
  const roles = portRoles(ports, handout);
  const nameOf = (run: PlannedRun | undefined) => `${known(run, 'run').test.id} ${run?.seed}`;
  const order = new RunHistory(undefined).ordered(ports, roles);
  expect([order[0], order.at(-1)].map(nameOf)).toEqual(['3A/many-elections 1', '3A/initial-election 1']);
  expect([...roles.replaced].map(nameOf)).toEqual(['3A/initial-election 2']);
  expect(roles.standIns.size).toBe(0);
});

test('the report says what an untested Go turns off', () => {
  expect(untestedGoNote('1.99rc1', ports)).toEqual([expect.stringContaining('does not look for data races')]);
  expect([...untestedGoNote('1.22.1', ports), ...untestedGoNote(undefined, ports)]).toEqual([]);
});
