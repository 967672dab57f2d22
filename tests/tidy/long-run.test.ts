import { expect, test } from 'vitest';
import { passedJobs } from '../../.ci/progress.mjs';

const RELEASE = { release: '1.0.0' };
const FIX = { commit: 'fix' };
const FAILED = { result: 'failed' };

test.each([
  ['it has never run', true, [], {}],
  ['it has passed at this commit', false, [{}], {}],
  ['it has passed at another commit', true, [{}], FIX],
  ['it has passed after a failure', false, [FAILED, {}], {}],
  ['it has passed without what a release adds', true, [{}], RELEASE],
  ['it has passed for another release', true, [{ release: '0.9.0' }], RELEASE],
  ['it has passed before a fix of the candidate', true, [RELEASE], { ...RELEASE, ...FIX }],
  ['it has passed for the candidate, and in another run since', false, [RELEASE, FIX], RELEASE],
  ['it has passed for the candidate, and failed in another run since', true, [RELEASE, FAILED], RELEASE],
])('if %s, a job runs: %s', (_, expected, results, run) => {
  const tested = { commit: 'first', release: '' };
  const rows = results.map((row) => ({ job: 'a', result: 'passed', ...tested, ...row }));
  expect(!passedJobs(rows, { ...tested, ...run }).has('a')).toBe(expected);
});
