import { expect, test } from 'vitest';
import { LAB_BUGS } from '../../../reference/planted-bugs/labs/index.ts';
import type { Variation } from '../../../src/harness/variation.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { RSM } from '../../../src/labs/rsm/lab.ts';
import { scenario } from '../../../src/testkit/verbs.ts';
import { runReference } from '../services/run-scenario.ts';

const HOLDS = { strategy: { name: 'holds', salt: 1 } } as const;

/** The leader falls silent as soon as it has executed a request, as it does when its goroutines are held. */
const silentLeader = scenario(RSM, {
  minimum: { sums: 1 },
  async run({ cluster }) {
    const leader = await cluster.checkOneLeader();
    cluster.changeLinks({ latencyMs: [100, 100] }, cluster.others(leader), [leader]);
    await cluster.sleep(500);
    const submitted = cluster.submitAt(leader);
    await cluster.sleep(50);
    cluster.changeLinks({ latencyMs: [2_000, 2_000] }, [leader], cluster.others(leader));
    await submitted;
    await cluster.sleep(1_000);
    cluster.changeLinks({ latencyMs: undefined }, [leader], cluster.others(leader));
    await cluster.expectCount(1);
  },
});

async function failureWith(variation: Variation) {
  const labTest = { ...definedTest('rsm/basic'), prepare: silentLeader, withHolds: silentLeader };
  return (await runReference(labTest, [], variation)).failure?.actual;
}

test('under holds, replicas may lack the last request of a deposed leader', async () => {
  expect(await failureWith({})).toMatchInlineSnapshot(`"server 0: 0, server 1: 0, server 2: 1"`);
  expect(await failureWith(HOLDS)).toBeUndefined();
});

test('under holds, a replica of a leader that stays must execute every request', async () => {
  const { patches } = LAB_BUGS.find(({ name }) => name === 'rsm-waiters-only');
  const { failure } = await runReference(definedTest('rsm/basic'), patches, HOLDS);
  expect(failure?.property).toBe('replicas agree');
});
