import { expect, test } from 'vitest';
import { runsOf } from '../../../../src/round/plan/plan.ts';
import { isFurtherSearch } from '../../../../src/runner/verdict/run-result.ts';
import { expectSameRuns, PARTS, planOf } from './same-runs.ts';

test.each([
  [{}, PARTS],
  [{ course: '2026' }, ['2', '3A', '4A', '4B', '4C', '5A', '5B', '5C']],
  [{ seed: 7 }, ['2A']],
  [{ seeds: 4 }, ['2B']],
  [{ grade: { seeds: [3, 5] } }, ['2C']],
  [{ suite: 'course' }, ['3A']],
  [{ suite: 'extra' }, ['3A']],
])('labs test, ci and grade have the same runs with the config %j', (keys, parts) => {
  expectSameRuns('TypeScript', keys, parts);
});

test.each([
  ['test', {}, false],
  ['test', { bail: true }, false],
  ['test', { search: true }, true],
  ['test', { seeds: '3' }, true],
  ['test', { seeds: '1' }, false],
  ['test', { search: true, verbose: true }, false],
  ['test', { search: true, suite: 'course' }, false],
  ['test', { strict: true }, true],
  ['ci', { seeds: '3' }, false],
  ['ci', { search: true }, true],
  ['ci', { strict: true }, true],
  ['ci', { strict: true, findCode: true }, false],
  ['ui', {}, true],
])('labs %s with %j searches further: %s', (command, options, searches) => {
  expect(runsOf(planOf(command, ['2B'], options)).some(isFurtherSearch)).toBe(searches);
});
