import { expect, test } from 'vitest';
import { CpuAccount } from '../../../../src/runner/execution/cpu-account.ts';

type Sample = [pid: number, cpuMs: number] | 'pause';

// biome-ignore format: a table
test.each<[title: string, samples: Sample[], work: number, isUsedUp: boolean]>([
  ['less than its limit', [[0, 0], [0, 1_900]], 0, false],
  ['more than its limit', [[0, 0], [0, 1_000], [0, 2_100]], 0, true],
  ['its time in earlier runs', [[0, 9_000], [0, 9_500]], 0, false],
  ['its time for a million cheap events', [[0, 0], [0, 30_000]], 1e6, false],
  ['its time for a million slow events', [[0, 0], [0, 60_000]], 1e6, true],
  ['its time in a checker', [[0, 0], [0, 1_000], 'pause', [0, 9_000], [0, 9_500]], 0, false],
  ['little, beside a busy process', [[0, 0], [7, 0], [7, 9_000], [0, 500]], 0, false],
])('with 2 s for a run, a process that has used %s', (_, samples, work, isUsedUp) => {
  const account = new CpuAccount(2);
  for (const sample of samples) {
    if (sample === 'pause') account.pause(0);
    else account.sample(...sample);
  }
  expect(account.isUsedUp(0, work)).toBe(isUsedUp);
});
