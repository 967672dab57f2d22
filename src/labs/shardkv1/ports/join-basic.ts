import { definePort } from '../../lab-test/define-port.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { expectSharded } from '../expect-sharded.ts';
import { joinBasic } from '../groups/join-basic.ts';
import { KEYS, ShardTester, spreadValues } from './shard-tester.ts';

export const joinBasicPort = definePort(defineShardkv1Test, joinBasic, {
  groups: 2,
  minimum: { operations: 3 * KEYS, faults: { crash: 6, restart: 6 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    const { num } = await tester.wait(controller.query());
    await tester.join(controller, 2);
    await tester.expectNumber(controller, num + 1);
    for (const gid of [1, 2]) {
      await tester.expectSharded(gid);
      await tester.expectValues();
    }
  },
  async end(cluster, ending) {
    ending.stage('each group is down in turn, and the other one serves all its shards');
    const controller = cluster.newController();
    for (const gid of [1, 2]) await expectSharded(cluster, { controller, values: spreadValues(), gid });
  },
});
