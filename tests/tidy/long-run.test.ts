import { expect, test } from 'vitest';
import { splitIntoShards } from '../../.ci/costs.ts';
import { passedJobs } from '../../.ci/progress.mjs';

const PASSED = {};
const FAILED = { result: 'failed' };
const OTHER = { commit: 'other' };

test.each([
  ['it has never run', true, []],
  ['it has passed at this commit', false, [PASSED]],
  ['it has passed at another commit', true, [OTHER]],
  ['it has passed after a failure', false, [FAILED, PASSED]],
  ['it has passed at this commit, and at another one since', false, [PASSED, OTHER]],
  ['it has passed at this commit, and failed since', true, [PASSED, FAILED]],
  ['it has passed at this commit, and failed at another one since', true, [PASSED, { ...OTHER, ...FAILED }]],
])('if %s, a job runs: %s', (_, expected, results) => {
  const rows = results.map((row) => ({ job: 'a', commit: 'tested', result: 'passed', ...row }));
  expect(!passedJobs(rows, 'tested').has('a')).toBe(expected);
});

test.each([
  [1, ['slow new b c quick']],
  [2, ['slow quick', 'new b c']],
  [6, ['slow', 'new', 'b', 'c', 'quick', '']],
])('%i shards have each job once, the slowest first, and take about equally long', (count, expected) => {
  const costs = new Map(Object.entries({ quick: 1, b: 20, slow: 60, c: 15 }).map(([name, cpuS]) => [name, { cpuS }]));
  const jobs = [...costs.keys(), 'new'].map((name) => ({ name }));
  expect(splitIntoShards(jobs, costs, count).map((shard) => shard.map(({ name }) => name).join(' '))).toEqual(expected);
});
