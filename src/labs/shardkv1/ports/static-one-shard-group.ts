import { definePort } from '../../lab-test/define-port.ts';
import { FIRST_GID } from '../configs.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { staticOneShardGroup } from '../groups/static-one-shard-group.ts';
import { KEYS, ShardTester } from './shard-tester.ts';

export const staticOneShardGroupPort = definePort(defineShardkv1Test, staticOneShardGroup, {
  groups: 1,
  minimum: { operations: 3 * KEYS, faults: { crash: 1 } },
  async run({ cluster }) {
    const tester = await ShardTester.withValues(cluster);
    await tester.expectValues();
    const group = cluster.group(FIRST_GID);
    group.crash(await group.electedLeader());
    await tester.expectValues();
  },
});
