import { expect, test } from 'vitest';
import { LAB_BUGS } from '../../../reference/planted-bugs/labs/index.ts';
import { definedTest, definedTests } from '../../../src/labs/registry.ts';
import type { LabBug } from '../../../src/round/selfcheck/planted-bug.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';
import { ONLY_STORES_CONFIGS, STAYS_AT_FIRST_CONFIG } from '../labs/unsharded.ts';

type Patches = LabBug['patches'];

async function failingControllerTests(patches: Patches): Promise<string[]> {
  const failing: string[] = [];
  for (const labTest of definedTests('shardctrler'))
    if ((await runReference(labTest, patches)).failure !== null)
      failing.push(labTest.name.slice('shardctrler/'.length));
  return failing;
}

test.each([
  ['C02', ['minimal-transfers-after-joins', 'minimal-transfers-after-leaves', 'swarm']],
  ['C15', ['more-groups-than-shards', 'swarm']],
])('the minor flaw of %s fails only %s', async (id, failing) => {
  expect(await failingControllerTests(LAB_BUGS.find((bug) => bug.id === id)?.patches ?? [])).toEqual(failing);
});

test('a controller that leaves all shards with one group fails every test', async () => {
  const patch = {
    file: 'shardctrler/rebalance.ts',
    find: 'const room = quotas(shards, gids);',
    replace: `return shards.map(() => gids.find((gid) => shards.includes(gid)) ?? gids[0]);
      const room = quotas(shards, gids);`,
  };
  expect(await failingControllerTests([patch])).toHaveLength(definedTests('shardctrler').length);
});

test.each([
  ['shardkv/snapshot', STAYS_AT_FIRST_CONFIG],
  ['shardkv/unreliable-1', STAYS_AT_FIRST_CONFIG],
  ['shardkv1/groups/delete-basic', ONLY_STORES_CONFIGS],
])('a service that keeps everything in one group fails the final phase of %s', async (name, patches) => {
  const { failure } = await runReference(definedTest(name), patches);
  expect(failure).toMatchObject({ rule: 'sharding.shards-are-spread', isInEnding: true });
});
