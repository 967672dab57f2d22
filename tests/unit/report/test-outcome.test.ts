import { expect, test } from 'vitest';
import type { TestReport } from '../../../src/report/document.ts';
import { outcomesOfPart } from '../../../src/report/test-outcome.ts';

function runOf(status: TestReport['status'], seed: number): TestReport {
  const figures = { durationMs: 1, virtualMs: 5, events: 4, rpcs: 0, bytes: 0, peers: 3, commits: 0, digest: '' };
  return { id: '2A/swarm', title: 'swarm', seed, status, points: 1, earned: 0, ...figures, failure: null };
}

test('a test is shown by its worst run: a failure counts, whatever the harness could not decide', () => {
  const shown = (...statuses: TestReport['status'][]) => {
    const [outcome] = outcomesOfPart({ tests: statuses.map((status, i) => runOf(status, i + 1)) });
    return [outcome?.verdict, outcome?.shown.seed];
  };
  expect(shown('passed', 'harness-error', 'failed', 'crashed')).toEqual(['failed', 3]);
  expect(shown('passed', 'skipped', 'inconclusive')).toEqual(['undecided', 3]);
  expect(shown('skipped', 'passed')).toEqual(['passed', 2]);
  expect(shown('passed', 'passed')).toEqual(['passed', 1]);
});
