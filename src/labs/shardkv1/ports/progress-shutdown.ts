import { key2shard } from '../../../sdk/shardkv1.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { within } from '../../lab-test/within.ts';
import { unaffectedShards } from '../../shardkv/properties.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { progressShutdown } from '../groups/progress-shutdown.ts';
import { KEYS, ShardTester } from './shard-tester.ts';

const GETS_MS = 2_000;

export const progressShutdownPort = definePort(defineShardkv1Test, progressShutdown, {
  groups: 5,
  minimum: { operations: KEYS, faults: { crash: 6 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    const gids = await tester.joinNew(controller, 4);
    for (const gid of gids.slice(0, 2)) cluster.group(gid).crashAll();
    const { shards } = await tester.wait(controller.query());
    const running = new Set<number | undefined>(gids.slice(2));
    const served = new Map([...tester.values].filter(([key]) => running.has(shards[key2shard(key)])));
    const gets = tester.expectValues(served).then(() => true);
    if (await within(cluster.world, GETS_MS, gets)) return;
    cluster.fail(unaffectedShards, {
      message: 'gets at running groups take too long while other groups are down',
      expected: `${served.size} gets within ${GETS_MS / 1000} s`,
      actual: 'some have not returned',
    });
  },
});
