import { expect, onTestFinished, test, vi } from 'vitest';
import { ownCpuLimit } from '../../../src/execution/own-cpu-limit.ts';
import { explainDeath } from '../../../src/testkit/lab-test/explain-death.ts';
import { isUncounted } from '../../../src/testkit/lab-test/is-uncounted.ts';

test.each([
  [1.9, undefined],
  [2.1, { kind: 'out-of-cpu-time', cpuS: 2, isOfSimulator: true }],
])('a simulator that has used %s of its 2 s ends the run with %o', async (usedS, death) => {
  const check = ownCpuLimit(2);
  const usage = vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 1e6 * (usedS - 1), system: 1e6 });
  onTestFinished(() => usage.mockRestore());
  const play = async () => {
    for (let event = 0; event < 1_000; event++) check();
  };
  expect(await play().catch((error) => error.death)).toEqual(death);
});

test.each([
  [{}, 'timeout', 'the run used more than 2 s of CPU time'],
  [{ isOfSimulator: true }, 'inconclusive', 'the simulator used more than 2 s of CPU time'],
])('a CPU limit with %j gives %s, also in a short run', (whose, expected, message) => {
  const [status, failure] = explainDeath(
    { kind: 'out-of-cpu-time', cpuS: 2, ...whose },
    { property: { name: 'p', statement: 's' } },
    { atMs: 1, event: 1, stack: '', evidence: [] },
  );
  expect([status, failure.message, isUncounted({ status, failure })]).toEqual([expected, message, false]);
});
