import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findConditions, findSystem } from '../../../src/cli/compare/compare-choice.ts';
import { runOnSeeds } from '../../../src/cli/compare/compare-systems.ts';
import type { ComparedSystem } from '../../../src/compare/comparison.ts';
import { planOf, type RunPlan } from '../../../src/compare/run-plan.ts';
import { sweepSystem } from '../../../src/compare/sweep.ts';
import { SYSTEMS } from '../../../src/compare/systems/registry.ts';
import { loadConfig } from '../../../src/config/load-config.ts';

const config = loadConfig(packagePath());
const submission = { folder: config.submissionFolder, config };

/** The workloads of the systems that do not read and write registers. */
const WORKLOADS: Readonly<Record<string, string>> = {
  gfs: 'records',
  spark: 'jobs',
  ray: 'jobs',
  blockstack: 'names',
  ethereum: 'pairs',
};

function planFor(id: string, ratePerS: number, { faults = 'none', requests = 20 } = {}): RunPlan {
  const conditions = findConditions({ workload: WORKLOADS[id] ?? 'write-heavy', topology: 'three-regions', faults });
  return planOf({ ...conditions, seed: 1, clients: 18, requests, ratePerS, isProbed: true });
}

const run = (id: string, plan: RunPlan): Promise<ComparedSystem> => runOnSeeds(findSystem(id), plan, { submission });

test.each(SYSTEMS.map(({ id }) => id))(
  'a request to %s costs about the same at a hundred times the rate',
  async (id) => {
    const [slow, quick] = [await run(id, planFor(id, 1)), await run(id, planFor(id, 100))];
    expect([slow.verdict, quick.verdict]).not.toContain('illegal');
    const kinds = (['read', 'write'] as const).filter((kind) => slow.costs?.[kind]);
    expect(kinds).not.toEqual([]);
    for (const kind of kinds) {
      for (const part of ['messages', 'bytes', 'diskWrites'] as const) {
        const [one = Number.NaN, other = Number.NaN] = [slow, quick].map(({ costs }) => costs?.[kind]?.[part]);
        expect
          .soft(Math.abs(one - other), `${part} of a ${kind}: ${one}, ${other}`)
          .toBeLessThanOrEqual(Math.min(one, other) / 2);
      }
    }
  },
);

test('leases are idle traffic, and a write to FaRM causes nine messages', async () => {
  const { costs, messagesPerOp } = await run('farm', planFor('farm', 100));
  expect(costs).toMatchObject({ read: { messages: 1 }, write: { messages: 9, diskWrites: 0 } });
  // Fifteen machines renew their leases every 5 ms.
  expect(costs?.idlePerS.messages).toBeCloseTo(15 * 200 * 2, -2);
  expect(messagesPerOp).toBeGreaterThan(20);
});

test('an entry counts although it replaces a heartbeat, and the promises of Spanner do not count', async () => {
  const { costs } = await run('spanner:groups=1', planFor('spanner', 100));
  expect(costs?.read).toMatchObject({ messages: 2, diskWrites: 0 });
  expect(costs?.write?.messages).toBeGreaterThanOrEqual(6);
  expect(costs?.write?.messages).toBeLessThan(8);
  expect(costs?.idlePerS.diskWrites).toBeGreaterThan(0);
});

test('FaRM recovers when a lease has expired, however rare the requests are', async () => {
  const { recoveredAfterMs, recoveryMs } = await run(
    'farm',
    planFor('farm', 5, { faults: 'primary-crash', requests: 5 }),
  );
  expect(recoveredAfterMs).toBeGreaterThan(15);
  expect(recoveredAfterMs).toBeLessThan(50);
  expect(recoveryMs).toBeGreaterThan(100);
});

test('a sweep finds the limit of a single server, and adds clients until they are not the limit', async () => {
  const conditions = findConditions({ workload: 'read-only', topology: 'rack', faults: 'none' });
  const plan = planOf({ ...conditions, seed: 1, clients: 3, requests: 200 });
  const { limit, points } = await sweepSystem(findSystem('best-effort'), 'load', plan, (at) => run('best-effort', at));
  // A step costs the server a little more than 4 µs.
  expect(limit?.isReached).toBe(true);
  expect(limit?.perS).toBeGreaterThan(150_000);
  expect(limit?.perS).toBeLessThan(260_000);
  expect(points.at(-1)?.clients).toBeGreaterThan(3);
});
