import { definePort } from '../../lab-test/define-port.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { joinLeaveBasic, leaveUnderClerk } from '../groups/join-leave-basic.ts';
import { isMember, KEYS, ShardTester } from './shard-tester.ts';

export const joinLeaveBasicPort = definePort(defineShardkv1Test, joinLeaveBasic, {
  groups: 2,
  faults: ['each of two groups down in turn', 'a group down after it has left the configuration'],
  minimum: { operations: 4 * KEYS, faults: { crash: 9 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    await tester.join(controller, 2);
    await tester.expectSharded(1);
    await tester.expectValues();

    await tester.wait(controller.leave(1));
    if (isMember(await tester.wait(controller.query()), 1)) tester.failMembership(1, 'left');
    cluster.group(1).crashAll();
    await tester.expectValues();

    cluster.group(1).restartAll();
    await tester.wait(controller.join(1));
    await tester.expectValues();
    await tester.expectSharded(2);
  },
  end: leaveUnderClerk,
});
