import { expect, test } from 'vitest';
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
