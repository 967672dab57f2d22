import { expect, onTestFinished, test, vi } from 'vitest';
import { ownCpuLimit } from '../../../src/execution/own-cpu-limit.ts';

test.each([
  [1.9, undefined],
  [2.1, { kind: 'out-of-cpu-time', cpuS: 2 }],
])('a simulator that has used %s of its 2 s ends the run with %o', async (usedS, death) => {
  const check = ownCpuLimit(2);
  const usage = vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 1e6 * (usedS - 1), system: 1e6 });
  onTestFinished(() => usage.mockRestore());
  const play = async () => {
    for (let event = 0; event < 1_000; event++) check();
  };
  expect(await play().catch((error) => error.death)).toEqual(death);
});
