import { background, endsWithin, scenario, situation, TestList } from '../../../testkit/verbs.ts';
import { KEYS, type Shardkv1Cluster } from '../cluster.ts';
import { changesEnd, changeWaitsForGroups, controllerFailure } from '../contract.ts';
import type { Controller } from '../controller.ts';
import { SHARDKV1, SHARDKV1_COURSE } from '../lab.ts';
import { RESUME_MS } from '../limits.ts';
import { GROUPS_PER_TURN, partitionController } from '../partition-controller.ts';
import { ShardTester, unlimited } from '../shard-tester.ts';
import { OUTAGE_RUNS, RECOVERY_RUNS } from '../short-runs/series.ts';

/** The course's tests of a controller that fails, in its order. */
export const tests = new TestList(SHARDKV1_COURSE, 'shardkv1/recovery', { goName: 'Test<name><part>' });

/** A change whose groups all answer takes far less. */
const HANGING_MS = 3_000;

tests.add('join-leave', 'join/leave while a group is down', {
  holdRuns: 1,
  property: changeWaitsForGroups,
  groups: 2,
  faults: ['a group that must give up shards restarted', 'a group that must receive shards down'],
  minimum: { operations: 2 * KEYS, faults: { crash: 6, restart: 6 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    const expectPrompt = async (change: Promise<void>, gid: number) => {
      cluster.group(gid).restartAll();
      if (await endsWithin(cluster.world, RESUME_MS, change)) return;
      cluster.fail(changesEnd, {
        ...cluster.slowChange(RESUME_MS),
        restarted: gid,
      });
    };
    const { num } = await tester.wait(controller.query());
    // The original waits for 2 ns before it restarts this group.
    cluster.group(1).crashAll();
    await expectPrompt(tester.join(controller, 2, unlimited), 1);
    await tester.expectNumber(controller, num + 1);

    cluster.group(2).crashAll();
    const leaving = background(tester.leave(controller, 1, unlimited));
    if (await endsWithin(cluster.world, RESUME_MS, leaving)) {
      cluster.failUnawaited(2);
    }
    await expectPrompt(leaving, 2);
    await tester.expectValues();
  },
  shortRuns: [
    ...OUTAGE_RUNS,
    situation(SHARDKV1, {
      what: 'a group joins while the one that must give up shards is down',
      property: changeWaitsForGroups,
      groups: 2,
      run: ({ cluster, controller }) => cluster.putAll().then(() => joinWhileDown(cluster, controller)),
    }),
  ],
  withHolds: scenario(SHARDKV1, {
    groups: 2,
    minimum: { operations: 2 * KEYS, faults: { crash: 6, restart: 6 } },
    async run({ cluster, controller }) {
      const values = await cluster.putAll();
      await joinWhileDown(cluster, controller);
      await cluster.expectConfig(controller, await changeWhileDown(cluster, 2, () => controller.leave(2)));
      await cluster.expectAll(values);
    },
  }),
});

async function joinWhileDown(cluster: Shardkv1Cluster, controller: Controller): Promise<void> {
  cluster.start(2);
  await cluster.expectConfig(controller, await changeWhileDown(cluster, 1, () => controller.join(2)));
}

/** Begins a change that needs a group which is down. It must end when the group is back, and not before. */
async function changeWhileDown<T>(cluster: Shardkv1Cluster, gid: number, change: () => Promise<T>): Promise<T> {
  cluster.group(gid).crashAll();
  const changing = background(change());
  if (await endsWithin(cluster.world, HANGING_MS, changing)) cluster.failUnawaited(gid);
  cluster.group(gid).restartAll();
  return cluster.changed(changing);
}

const TURNS = 5;

tests.add('recover-ctrler', 'recover controller: a new one completes an interrupted configuration change', {
  points: 2,
  property: changesEnd,
  faults: ['controller partitioned permanently in the middle of a configuration change'],
  groups: 1 + TURNS * GROUPS_PER_TURN,
  minimum: { operations: (1 + TURNS) * KEYS, faults: { isolate: TURNS, crash: 3 * TURNS } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    for (let turn = 0; turn < TURNS; turn++) await partitionController(tester, { first: controller, comesBack: false });
  },
  progressUnder: { interceptedMessages: controllerFailure, cutLink: controllerFailure },
  shortRuns: RECOVERY_RUNS,
});
