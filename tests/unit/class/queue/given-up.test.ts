import { expect, test } from 'vitest';
import { asResult } from '../../../../src/class/executors/executor.ts';
import { givenUpRun } from '../../../../src/class/queue/unit-job.ts';
import { ClassResults } from '../../../../src/class/record/class-results.ts';
import { VERDICTS } from '../../../../src/runner/verdict/points.ts';

test('a test that no worker could run is undecided, does not blame the code, and runs again at the next start', () => {
  const unit = { key: 'key', submissionDigest: 'code', testId: '2A/x', seed: 1, isHeldOut: false };
  const result = asResult(unit, givenUpRun('job stalled'));
  const results = new ClassResults([1, 2].map((attempt) => ({ type: 'unit', ...unit, ...result, attempt })));
  const verdict = results.verdictOf(unit.key);
  expect(VERDICTS[verdict.status]).toBe('undecided');
  expect(verdict.failure).toMatchObject({
    kind: 'harness',
    message: 'no worker could run the test: job stalled',
    expected: 'a verdict',
  });
  results.record({ type: 'resume', at: '', cutBytes: 0 });
  expect(results.verdictOf(unit.key)).toBeUndefined();
});
