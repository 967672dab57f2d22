import { background } from '../../lab-test/background.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { usualCauses } from '../../lab-test/failure.ts';
import { within } from '../../lab-test/within.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { atEveryStep } from '../every-step.ts';
import { changesEnd, changeWaitsForGroups } from '../properties.ts';
import { changeWhileDown, joinLeave } from '../recovery/join-leave.ts';
import { groupsRestart } from '../step-faults.ts';
import { KEYS, ShardTester, unlimited } from './shard-tester.ts';

const LIMIT_MS = 2_000;
const SLOW_CAUSES =
  'the controller or its clerk pauses for too long between attempts or steps; an election takes more than a second; the controller gives up a group that does not answer';

export const joinLeavePort = definePort(defineShardkv1Test, joinLeave, {
  groups: 2,
  faults: ['a group that must give up shards restarted', 'a group that must receive shards down'],
  minimum: { operations: 2 * KEYS, faults: { crash: 6, restart: 6 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    const expectPrompt = async (change: Promise<void>, gid: number) => {
      cluster.group(gid).restartAll();
      if (
        await within(
          cluster.world,
          LIMIT_MS,
          change.then(() => true),
        )
      )
        return;
      cluster.fail(changesEnd, {
        message: 'a configuration change took too long',
        actual: 'the controller is still working on it',
        expected: `it finishes within ${LIMIT_MS / 1000} s after group ${gid} has restarted, with its election and a pause of 0.2 s`,
        hint: usualCauses(SLOW_CAUSES),
      });
    };
    const { num } = await tester.wait(controller.query());
    // The original waits for 2 ns before it restarts this group.
    cluster.group(1).crashAll();
    await expectPrompt(tester.join(controller, 2, unlimited), 1);
    await tester.expectNumber(controller, num + 1);

    cluster.group(2).crashAll();
    const leaving = background(tester.leave(controller, 1, unlimited));
    if (
      await within(
        cluster.world,
        LIMIT_MS,
        leaving.then(() => true),
      )
    ) {
      cluster.fail(changeWaitsForGroups, {
        message: 'a configuration change finished while group 2, which had to receive shards, was down',
        expected: 'the controller waits for the group',
        actual: 'changeConfigTo returned',
      });
    }
    await expectPrompt(leaving, 2);
    await tester.expectValues();
  },
  async end(cluster, ending) {
    ending.stage('a group joins while the one that must give up shards is down');
    const gid = cluster.addGroup(-1);
    const controller = cluster.newController();
    await cluster.expectConfig(
      controller,
      await changeWhileDown(cluster, { gid: 2, change: () => controller.join(gid) }),
    );
    await atEveryStep(groupsRestart)(cluster, ending);
  },
});
