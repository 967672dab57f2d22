import { expect, test } from 'vitest';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { makeDocument } from '../../../src/report/document.ts';
import { EMPTY_RUN } from '../../../src/runner/verdict/run-result.ts';

const TEXTS = { statement: '', message: '', expected: '', actual: '', hint: '', stack: '' };

/** The test of each error, for runs that fail with a property after so many faults. */
function errorsOf(failing: [id: string, property: string, faults: number][]): string[] {
  const results = failing.map(([id, property, faults]) => ({
    plannedRun: { test: findCourse('2022').tests.find((each) => each.id === id), seed: 1 },
    run: {
      ...EMPTY_RUN,
      status: 'failed',
      failure: { ...TEXTS, kind: 'safety', property, evidence: [] },
      faults: Array.from({ length: faults }, () => ({})),
    },
  }));
  const parts = ['3A', '3B'].map((id) => ({ id, tests: [] }));
  const course = { parts, rule: { kind: 'all' }, hints: 'rule' };
  return causesOf(makeDocument(results, { course, replay: { overrides: [] } })).map(({ run }) => run.id);
}

test('the error with the fewest faults comes first', () => {
  const errors = errorsOf([
    ['3A/one-partition', 'one', 9],
    ['3A/basic', 'other', 0],
  ]);
  expect(errors).toEqual(['3A/basic', '3A/one-partition']);
});

test('of the runs with one error, that with the fewest faults is shown', () => {
  const errors = errorsOf([
    ['3A/one-partition', 'one', 9],
    ['3A/unreliable', 'one', 2],
  ]);
  expect(errors).toEqual(['3A/unreliable']);
});

test('an earlier part still comes before a later one', () => {
  const errors = errorsOf([
    ['3A/one-partition', 'one', 9],
    ['3B/snapshot-size', 'other', 0],
  ]);
  expect(errors).toEqual(['3A/one-partition', '3B/snapshot-size']);
});
