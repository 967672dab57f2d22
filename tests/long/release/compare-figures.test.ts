import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findConditions, findSystem } from '../../../src/lectures/compare/compare-choice.ts';
import { runOnSeeds } from '../../../src/lectures/compare/compare-systems.ts';
import type { ComparedSystem } from '../../../src/lectures/compare/comparison.ts';
import { comparisonTable } from '../../../src/lectures/compare/page/verdict-table.ts';
import { planOf, type RunPlan } from '../../../src/lectures/compare/run-plan.ts';
import { sweepSystem } from '../../../src/lectures/compare/sweep.ts';
import { SYSTEMS } from '../../../src/lectures/compare/systems/registry.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';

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

const HARMLESS = { id: 'harmless', title: '', kind: 'crash', inject: () => () => {} };

test('a fault that does nothing changes no figure, although requests conflict', async () => {
  const conditions = findConditions({ workload: 'pairs', topology: 'three-regions', faults: 'none' });
  const plan = planOf({ ...conditions, seed: 1, clients: 12, requests: 30, isProbed: true });
  const { readMs, writeMs, operations, repeatsPerOp } = await run('2pc', plan);
  const struck = await run('2pc', { ...plan, faults: HARMLESS });
  expect(struck).toMatchObject({ readMs, writeMs, operations, repeatsPerOp, availability: 1 });
  expect(struck.recoveredAfterMs).toBeLessThan(2 * writeMs.p50);
});

test('a fault that does nothing lowers no availability, although requests queue up', async () => {
  const conditions = findConditions({ workload: 'pairs', topology: 'three-regions', faults: 'none' });
  const plan = planOf({ ...conditions, seed: 1, clients: 12, requests: 200, ratePerS: 10, isProbed: true });
  expect((await run('2pc', { ...plan, faults: HARMLESS })).availability).toBe(1);
});

test.each([5, 10_000, 'max'])('at the rate %s, a fault of five seconds strikes during the load', async (rate) => {
  const plan = planFor('paxos', rate, { faults: 'power-cut', requests: 100 });
  const { verdict, availability, writeMs, recoveredAfterMs } = await run('paxos', plan);
  expect({ verdict, availability }).toEqual({ verdict: 'ok', availability: 0 });
  expect(Math.min(writeMs.p99, recoveredAfterMs)).toBeGreaterThan(5_000);
});

test('a load that misses the second crash shows no availability, and says what to do', async () => {
  const plan = planFor('paxos', 'max', { faults: 'successor-crash', requests: 40 });
  const row = await run('paxos', plan);
  expect(row.availability).toBeNull();
  expect(comparisonTable([row]).toString()).toMatch(/recovery.*ended before the fault did; leave out --rate/s);
});

test('a client that crashes under a short load is no sign that the system has stopped', async () => {
  const { verdict, operations } = await run('chain', planFor('chain', 'max', { faults: 'client-crash', requests: 60 }));
  expect({ verdict, operations }).toEqual({ verdict: 'ok', operations: 59 });
});

test('a stranded client does not hold up the recovery', async () => {
  const { recoveredAfterMs } = await run('paxos', planFor('paxos', 5, { faults: 'stranded-client' }));
  expect(recoveredAfterMs).toBeGreaterThan(400);
  expect(recoveredAfterMs).toBeLessThan(2_500);
});

test.each([
  ['a burst of requests', 1, 'slot > this.#machine.executed + 5'],
  ['a run of the usual length', 'max', 'performance.now() > 15_000'],
])('a bug that only %s shows still decides the verdict', async (_, rate, condition) => {
  const find = 'if (slot !== undefined) await';
  const patches = [{ file: 'paxos/replica.ts', find, replace: `if (${condition}) return { value: 'wrong' }; ${find}` }];
  const plan = planFor('paxos', rate, { faults: 'slow-server' });
  const { verdict, reason } = await runOnSeeds(findSystem('paxos'), plan, { submission, patches });
  expect({ verdict, reason }).toEqual({ verdict: 'illegal', reason: expect.stringMatching(/^in a second run/) });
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
