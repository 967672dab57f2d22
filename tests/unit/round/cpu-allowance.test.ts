import { expect, onTestFinished, test, vi } from 'vitest';
import { whileBuilding } from '../../../src/base/share-cores.ts';
import { CpuAllowance, sharedClock } from '../../../src/round/cpu-allowance.ts';

test('an allowance counts the CPU time of all its tasks, but neither builds nor the time between tasks', async () => {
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
  expect(allowance.signal.aborted).toBe(false);
  await allowance.spendOn(work);
  expect(allowance.signal.aborted).toBe(true);
});

test('runs that go on beside a task take their share of the CPU time', () => {
  const [totalsMs, others] = [
    [500, 1_100, 1_700],
    [0, 2, 0],
  ];
  const clock = sharedClock(
    () => totalsMs.shift(),
    () => others.shift(),
  );
  expect([clock(), clock(), clock()]).toEqual([0, 200, 800]);
});

test.each([
  [1_000, false],
  [500, true],
])('a limit of %i ms after 600 ms of work ends further work: %s', async (limitMs, isSpent) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let cpuMs = 0;
  const allowance = new CpuAllowance(3_000, () => cpuMs);
  await allowance.spendOn(async () => {
    cpuMs += 600;
    vi.advanceTimersByTime(1_000);
  });
  allowance.limitTo(limitMs);
  expect(allowance.signal.aborted).toBe(false);
  await allowance.spendOn(async () => vi.advanceTimersByTime(1_000));
  expect([allowance.signal.aborted, allowance.lacks(500)]).toEqual([isSpent, true]);
});
