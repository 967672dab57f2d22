import { changesEnd, changeWaitsForGroups, configChanges } from '../../../contract/shardkv1.ts';
import { asFurtherCheck } from '../../../testkit/lab-test/checks.ts';
import { background, scenario, TestList, usualCauses, within } from '../../../testkit/verbs.ts';
import type { Shardkv1Cluster } from '../../shardkv1/cluster.ts';
import { SHARDKV1, SHARDKV1_COURSE } from '../../shardkv1/lab.ts';
import { RESUME_MS } from '../../shardkv1/limits.ts';
import { GROUPS_PER_TURN, partitionController } from '../../shardkv1/partition-controller.ts';
import { isMember, KEYS, ShardTester, unlimited } from '../../shardkv1/shard-tester.ts';
import { atEveryStep } from '../every-step.ts';
import { controllerComesBack, controllerLost, groupsRestart } from '../step-faults.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

const SLOW_CAUSES =
  'the controller or its clerk pauses for too long between attempts or steps; an election takes more than a second; the controller gives up a group that does not answer';
const JOIN_LEAVE_KEYS = 60;
/** A change whose groups all answer takes far less. */
const HANGING_MS = 3_000;

tests.add(SHARDKV1_COURSE, {
  name: 'shardkv1/recovery/join-leave',
  title: 'join/leave while a group is down',
  goName: 'TestJoinLeave<part>',
  holdRuns: 1,
  property: changeWaitsForGroups,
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
          RESUME_MS,
          change.then(() => true),
        )
      )
        return;
      cluster.fail(changesEnd, {
        message: 'a configuration change took too long',
        actual: 'the controller is still working on it',
        expected: `it finishes within ${RESUME_MS / 1000} s after group ${gid} has restarted, with its election and a pause of 0.2 s`,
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
        RESUME_MS,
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
  async end(cluster, phase) {
    phase.stage('a group joins while the one that must give up shards is down');
    const gid = cluster.addGroup(-1);
    const controller = cluster.newController();
    await cluster.expectConfig(
      controller,
      await changeWhileDown(cluster, { gid: 2, change: () => controller.join(gid) }),
    );
    await atEveryStep(groupsRestart)(cluster, phase);
  },
  withHolds: scenario(SHARDKV1, {
    groups: 2,
    minimum: { operations: 2 * JOIN_LEAVE_KEYS, faults: { crash: 6, restart: 6 } },
    async run({ cluster, controller }) {
      const values = await cluster.putAll(JOIN_LEAVE_KEYS);
      cluster.start(2);
      const joined = await changeWhileDown(cluster, { gid: 1, change: () => controller.join(2) });
      await cluster.expectConfig(controller, joined);
      const left = await changeWhileDown(cluster, { gid: 2, change: () => controller.leave(2) });
      await cluster.expectConfig(controller, left);
      await cluster.expectAll(values);
    },
  }),
});

/** Begins a change that needs a group which is down. It must end when the group is back, and not before. */
async function changeWhileDown<T>(
  cluster: Shardkv1Cluster,
  { gid, change }: { gid: number; change: () => Promise<T> },
): Promise<T> {
  cluster.group(gid).crashAll();
  const changing = background(change());
  if ((await within(cluster.world, HANGING_MS, changing)) !== undefined) {
    cluster.fail(changeWaitsForGroups, {
      message: `a configuration change finished while group ${gid}, which had to give up shards, was down`,
      expected: 'the controller waits for the group',
      actual: 'changeConfigTo returned',
    });
  }
  cluster.group(gid).restartAll();
  return cluster.changed(changing);
}

const TURNS = 5;

tests.add(SHARDKV1_COURSE, {
  name: 'shardkv1/recovery/recover-ctrler',
  title: 'recover controller: a new one completes an interrupted configuration change',
  goName: 'TestRecoverCtrler<part>',
  points: 2,
  property: changesEnd,
  faults: ['controller partitioned permanently in the middle of a configuration change'],
  groups: 1 + TURNS * GROUPS_PER_TURN,
  minimum: { operations: (1 + TURNS) * KEYS, faults: { isolate: TURNS, crash: 3 * TURNS } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    for (let turn = 0; turn < TURNS; turn++) await partitionController(tester, { first: controller, comesBack: false });
  },
  end: atEveryStep(controllerLost),
});

const PAUSE_MS = 1_000;

tests.add(SHARDKV1_COURSE, {
  name: 'shardkv1/concurrent/partition-controller-join',
  title: 'partition controller in join: a new controller completes the join',
  goName: 'TestPartitionControllerJoin<part>',
  property: changesEnd,
  faults: [
    'controller partitioned while the joining group is down, and reconnected after another controller has finished the change',
  ],
  groups: 2,
  minimum: { operations: 2 * KEYS, faults: { isolate: 1, reconnect: 1, crash: 3 } },
  async run({ cluster }) {
    const tester = await ShardTester.withValues(cluster);
    const controller = cluster.newController();
    await tester.wait(controller.initController());
    cluster.start(2);
    cluster.group(2).crashAll();
    const joining = background(controller.join(2));
    await cluster.elapse(PAUSE_MS);
    const reconnect = cluster.cutOff(controller);
    await cluster.elapse(PAUSE_MS);
    cluster.group(2).restartAll();

    const successor = cluster.newController();
    await tester.wait(successor.initController());
    const config = await tester.wait(successor.query());
    if (!isMember(config, 2)) {
      cluster.fail(configChanges, {
        message: 'a new controller did not finish the change of a controller that was cut off',
        expected: 'after initController(), a configuration in which group 2 has joined',
        actual: `configuration ${config.num}, with the groups ${Object.keys(config.groups).join(', ')}`,
        hint: usualCauses(changesEnd.hint),
      });
    }
    reconnect();
    await tester.wait(joining);
    await cluster.elapse(PAUSE_MS);
    await tester.expectValues();
    await asFurtherCheck(cluster.world, cluster.expectConfig(successor, { num: 2, groups: config.groups }));
  },
  end: atEveryStep(controllerComesBack),
});
