import { expect, test } from 'vitest';
import type { SimNode } from '../../../../src/harness/nodes/sim-node.ts';
import type { LectureSystem } from '../../../../src/lectures/compare/system.ts';
import { zooKeeper } from '../../../../src/lectures/compare/systems/zookeeper.ts';
import { rack } from '../../../../src/lectures/compare/topology.ts';
import { onStage } from '../../../../src/lectures/stage.ts';
import { runUnderPlan } from './run-under-plan.ts';

/** Answers per ms when seven clients have 20 calls under way each. */
function throughput(servers: number, calls: number, ...call: [method: string, ...args: unknown[]]): Promise<number> {
  const system: LectureSystem = {
    ...zooKeeper,
    deploy: (deployment, clients) => zooKeeper.deploy(deployment, clients, servers),
  };
  return onStage(
    system,
    async (stage) => {
      const { clients } = stage.system;
      await stage.call(clients[0] as SimNode, 'create', '/x', '');
      await Promise.all(clients.map((client) => stage.call(client, 'sync')));
      const startMs = stage.world.nowMs;
      const loops = clients.flatMap((client) =>
        Array.from({ length: 20 }, async () => {
          for (let i = 0; i < calls; i++) await stage.call(client, ...call);
        }),
      );
      await Promise.all(loops);
      return (loops.length * calls) / (stage.world.nowMs - startMs);
    },
    { topology: rack, clients: 7 },
  );
}

test('the paper’s Figure 5: more servers answer more reads, but carry out fewer writes; a write costs far more', async () => {
  const value = '.'.repeat(1_000);
  const reads = [await throughput(3, 15, 'getData', '/x'), await throughput(7, 15, 'getData', '/x')] as const;
  const writes = [
    await throughput(3, 4, 'setData', '/x', value),
    await throughput(7, 4, 'setData', '/x', value),
  ] as const;
  expect(reads[1]).toBeGreaterThan(1.5 * reads[0]);
  expect(writes[1]).toBeLessThan(writes[0]);
  expect(reads[0]).toBeGreaterThan(5 * writes[0]);
});

test('a client that goes back to its own server while a request asks for a connection finds a server', async () => {
  const plan = { workload: 'configuration', topology: 'three-regions', faults: 'stranded-client' };
  const { verdict } = await runUnderPlan('zookeeper', { ...plan, seed: 100, clients: 48, requests: 300 });
  expect(verdict).toBe('ok');
});
