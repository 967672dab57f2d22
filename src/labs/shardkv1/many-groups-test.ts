import { durableWrites } from '../key-value/properties.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import type { Shardkv1Cluster } from './cluster.ts';
import type { Controller } from './controller.ts';
import { defineShardkv1Test } from './define-shardkv1-test.ts';

const JOINING = 8;
const KEYS = 60;
const BETWEEN_MS = 200;

/** Groups that do not run yet join, one after the other, and leave again. */
export async function joinAndLeave(
  cluster: Shardkv1Cluster,
  controller: Controller,
  gids: readonly number[] = Array.from({ length: JOINING }, (_, i) => 2 + i),
): Promise<void> {
  for (const gid of gids) {
    cluster.start(gid);
    await cluster.expectConfig(controller, await cluster.changed(controller.join(gid)));
    await cluster.elapse(BETWEEN_MS);
  }
  for (const gid of gids) {
    await cluster.expectConfig(controller, await cluster.changed(controller.leave(gid)));
    await cluster.elapse(BETWEEN_MS);
  }
}

export function manyJoinLeaveTest(options: { name: string; title: string; isUnreliable?: boolean }): LabTest {
  return defineShardkv1Test({
    ...options,
    property: durableWrites,
    groups: 1 + JOINING,
    minimum: { operations: 2 * KEYS },
    async run({ cluster, controller }) {
      const values = await cluster.putAll(KEYS);
      await joinAndLeave(cluster, controller);
      await cluster.expectAll(values);
    },
  });
}
