import { expect, onTestFinished, test, vi } from 'vitest';
import { whileBuilding } from '../../../src/base/share-cores.ts';
import { CpuAllowance } from '../../../src/round/cpu-allowance.ts';

test('an allowance counts the CPU time of all its tasks, but not builds, other runs or the time between tasks', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let cpuMs = 0;
  const allowance = new CpuAllowance(1_000, () => cpuMs);
  const work = async () => {
    cpuMs += 600;
    vi.advanceTimersByTime(60_000);
  };
  await allowance.spendOn(work);
  await work();
  await allowance.spendOn(() => whileBuilding(work));
  await allowance.spendOn(work, () => 2);
  expect(allowance.signal.aborted).toBe(false);
  await allowance.spendOn(work);
  expect(allowance.signal.aborted).toBe(true);
});
