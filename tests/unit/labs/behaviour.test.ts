import { expect, test } from 'vitest';
import { parseToken, tokenOf } from '../../../src/execution/token.ts';
import { behaviourOf } from '../../../src/harness/behaviour.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { behaviourOfRun } from '../../../src/testkit/lab-test/edition.ts';

const course = findCourse('2026');

test.each([
  ['3B/basic-agree@1', 3],
  ['3B/basic-agree@1v5', 5],
  ['3B/basic-agree@1v8', 8],
  ['3B/basic-agree@1v9', 9],
  ['3B/search@1v4', 4],
  ['4B/stale-read@1v4', 4],
])('the run %s has the switches of edition %i', (token, edition) => {
  const run = parseToken(course, token);
  expect(behaviourOfRun(run.test, run.variation)).toEqual(behaviourOf(edition));
});

test('a class run of edition 4 excuses overtaken copies in a test that this edition did not change', () => {
  const run = parseToken(course, '2/late-copies@1');
  expect(behaviourOfRun(run.test, { edition: 4 })).toEqual({ ...behaviourOf(3), excusesOvertakenCopies: true });
});

test.each([
  ['3B/basic-agree@1v9~goroutines.1', false],
  ['3B/basic-agree@1v11~goroutines.1', true],
])('the run %s keeps its token and the checks of its test', (token, settlesSteps) => {
  const run = parseToken(course, token);
  expect(tokenOf(run)).toBe(token);
  expect(behaviourOfRun(run.test, run.variation)).toEqual({ ...behaviourOf(9), settlesSteps });
});
