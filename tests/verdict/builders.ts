import assert from 'node:assert/strict';
import { findCourse } from '../../src/labs/courses/registry.ts';
import { findTest } from '../../src/runner/config/names.ts';
import { VERDICTS } from '../../src/runner/verdict/points.ts';
import { EMPTY_RUN, type RunResult } from '../../src/runner/verdict/run-result.ts';
import { naming } from '../../src/testkit/lab-test/failure.ts';
import type { OriginalTest } from '../../src/testkit/lab-test/lab-test.ts';
import type { Original } from '../../src/testkit/lab-test/original.ts';
import type { RunFailure } from '../../src/testkit/lab-test/test-run.ts';
import { leaderElection } from '../../src/testkit/raft/contract.ts';

export type Status = RunResult['status'];

export const STATUSES = Object.keys(VERDICTS).filter((key): key is Status => key in VERDICTS);

export const COURSE = findCourse('2022');

/** Our version of one of the course's tests. */
export const PORT = findTest(COURSE, '2A/re-election');

export const PASSED: RunResult = { ...EMPTY_RUN, events: 10, status: 'passed', failure: null };

export function failure(facts: Partial<RunFailure> = {}): RunFailure {
  const words = { message: 'no leader', expected: '', actual: '', hint: '' };
  return {
    kind: 'liveness',
    ...naming(leaderElection),
    ...words,
    atMs: 0,
    event: 0,
    stack: '',
    evidence: [],
    ...facts,
  };
}

/** A run with a failure. */
export function ended(status: Status, facts: Partial<RunFailure> = {}, more: Partial<RunResult> = {}): RunResult {
  return { ...PASSED, status, failure: failure(facts), ...more };
}

export function original(facts: Partial<Original> = {}): Original {
  return { id: 'kv/TestPut', package: 'kv', name: 'TestPut', digest: '', machine: 'native', ...facts };
}

/** A test of a handout that is the whole course. With `followsYear`, it is one of MIT's. */
export function originalTest(facts: Partial<Original> = {}, more: Partial<OriginalTest> = {}): OriginalTest {
  assert(PORT.kind === 'built-in');
  return { ...PORT, kind: 'original', original: original(facts), ...more };
}

/** The status of a run and the rulings on it, in one line for a table: `passed by limit-overruled`. */
export function outcomeOf({ status, rulings }: Pick<RunResult, 'status' | 'rulings'>): string {
  return rulings === undefined ? status : `${status} by ${rulings.join(', ')}`;
}

/** The names of the rulings that appear in no outcome. */
export function withoutRow(rulings: readonly { name: string }[], outcomes: readonly string[]): string[] {
  const named = outcomes.flatMap((outcome) => outcome.split(/,? /));
  return rulings.map(({ name }) => name).filter((name) => !named.includes(name));
}
