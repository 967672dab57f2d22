import { definePort } from '../../lab-test/define-port.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { shutdown } from '../groups/shutdown.ts';
import { KEYS, ShardTester } from './shard-tester.ts';

export const shutdownPort = definePort(defineShardkv1Test, shutdown, {
  groups: 3,
  faults: ['one group down for a while', 'all groups crashed and restarted'],
  minimum: { operations: 3 * KEYS, faults: { crash: 9, restart: 9 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    await tester.joinNew(controller, 2);
    await tester.expectSharded(2);
    await tester.expectValues();
    for (const group of cluster.groups.values()) group.crashAll();
    for (const group of cluster.groups.values()) group.restartAll();
    await tester.expectValues();
  },
});
