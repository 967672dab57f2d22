import { linearizability } from '../../../contract/services.ts';
import { background, type FinalPhase, type TestDefinition, TestList, workUntil } from '../../../testkit/verbs.ts';
import type { KnownValues, Shardkv1Cluster } from '../../shardkv1/cluster.ts';
import type { Controller } from '../../shardkv1/controller.ts';
import { SHARDKV1_COURSE, type Shardkv1Scenario } from '../../shardkv1/lab.ts';
import { raceOnOneKey } from '../../shardkv1/one-key-clients.ts';
import { GROUPS_PER_TURN, leaveOnlyFirstGroup, partitionController } from '../../shardkv1/partition-controller.ts';
import { KEYS, ShardTester, spreadValues } from '../../shardkv1/shard-tester.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

const CLIENTS = 5;
/** The controller goes on asking the group that is down for so long. */
const UNDER_WAY_MS = [0, 1_000] as const;
/** The controller that comes back does whatever it still wants to do in this time. */
const LATE_STEPS_MS = 2_000;
/** In one a group joins, in the other it leaves. */
const FINAL_TURNS = 2;

tests.add(SHARDKV1_COURSE, {
  name: 'shardkv1/concurrent/partition-recovery-reliable-no-clerk',
  goName: 'TestPartitionRecoveryReliableNoClerk<part>',
  ...partitionRecoveryTest({ title: 'partitioned controllers reconnect', turns: 5 }),
});

/**
 * Cuts a controller off in the middle of a change, because a group is down, and lets a new one take over when the group is
 * back.
 *
 * @param turn in even turns group `gid` joins group 1, in odd ones it leaves.
 * @returns the new controller, and what lets the other one come back.
 */
async function loseController(
  cluster: Shardkv1Cluster,
  controller: Controller,
  { turn, gid = 2 }: { turn: number; gid?: number },
): Promise<{ next: Controller; comeBack: () => void }> {
  const { num } = await cluster.changed(controller.query());
  const isJoining = turn % 2 === 0;
  const giver = cluster.group(isJoining ? 1 : gid);
  giver.crashAll();
  void background<unknown>(isJoining ? controller.join(gid) : controller.leave(gid));
  await cluster.untilAsked(controller, isJoining ? 1 : gid);
  await cluster.elapse(cluster.random.between(...UNDER_WAY_MS));
  const comeBack = cluster.cutOff(controller);
  giver.restartAll();

  const next = cluster.newController();
  await cluster.changed(next.initController());
  const groups = { 1: [], ...(isJoining ? { [gid]: [] } : {}) };
  await cluster.expectConfig(next, { num: num + 1, groups });
  return { next, comeBack };
}

interface PartitionRecoveryOptions {
  title: string;
  turns: number;
  isUnreliable?: boolean;
  hasClerks?: boolean;
}

interface Losses {
  controller: Controller;
  values: KnownValues;
  /** The group that joins group 1 and leaves it. It does not run yet. */
  gid: number;
  turns: number;
  hasClerks: boolean;
}

/** @throws PropertyViolated when a controller that comes back changes the configuration or a value. */
async function loseControllers(cluster: Shardkv1Cluster, losses: Losses): Promise<void> {
  const { controller, values, gid, turns, hasClerks } = losses;
  cluster.start(gid);
  let isOver = false;
  const clerks = Array.from({ length: hasClerks ? CLIENTS : 0 }, () => cluster.newClerk());
  const keys = Array.from({ length: 24 }, (_, i) => `shared ${i}`);
  const work = background(workUntil(cluster, clerks, { keys, isOver: () => isOver, pauseMs: [0, 200] }));
  let current = controller;
  for (let turn = 0; turn < turns; turn++) {
    const { next, comeBack } = await loseController(cluster, current, { turn, gid });
    const config = await cluster.changed(next.query());
    comeBack();
    await cluster.elapse(LATE_STEPS_MS);
    await cluster.expectConfig(next, config);
    await cluster.expectAll(values);
    current = next;
  }
  isOver = true;
  await cluster.soon(work);
}

/** Controllers are cut off in a change, and come back when another one has finished it (Go: `partitionRecovery5C`). */
function partitionRecoveryTest(options: PartitionRecoveryOptions): TestDefinition<Shardkv1Scenario> {
  const WORK_MS = 60_000;
  const { turns, isUnreliable = false, hasClerks = false } = options;
  return {
    title: options.title,
    property: linearizability,
    isLong: true,
    faults: [
      'controller partitioned in the middle of a configuration change, and reconnected after another controller has finished it',
    ],
    isUnreliable,
    groups: 2 + turns * GROUPS_PER_TURN,
    minimum: {
      operations: hasClerks ? 2 * CLIENTS : (1 + turns) * KEYS,
      faults: { isolate: turns, reconnect: turns, crash: 3 * turns },
    },
    async run({ cluster, controller }) {
      const tester = hasClerks ? new ShardTester(cluster) : await ShardTester.withValues(cluster);
      const play = async (around = (moment: Promise<void>) => moment) => {
        for (let turn = 0; turn < turns; turn++) {
          await partitionController(tester, { first: controller, comesBack: true, around });
        }
      };
      if (!hasClerks) return play();
      const race = { clients: CLIENTS, forMs: WORK_MS };
      await raceOnOneKey(cluster, race, (clients) => play((moment) => clients.hurryDuring(moment)));
    },
    settle: leaveOnlyFirstGroup,
    end: (cluster, phase) => endWithLostControllers(cluster, phase, options),
  };
}

function endWithLostControllers(
  cluster: Shardkv1Cluster,
  phase: FinalPhase,
  options: PartitionRecoveryOptions,
): Promise<void> {
  const { isUnreliable = false, hasClerks = false } = options;
  phase.stage('two more controllers are cut off, and have 2 s for their late steps when they are back');
  if (isUnreliable) cluster.faults.inject({ kind: 'network-mode', isReliable: false, isReorderingReplies: false });
  return loseControllers(cluster, {
    controller: cluster.newController(),
    values: hasClerks ? new Map() : spreadValues(),
    gid: Math.max(...cluster.gids),
    turns: FINAL_TURNS,
    hasClerks,
  });
}

tests.add(SHARDKV1_COURSE, {
  name: 'shardkv1/concurrent/partition-recovery-unreliable-no-clerk',
  goName: 'TestPartitionRecoveryUnreliableNoClerk<part>',
  ...partitionRecoveryTest({
    title: 'partitioned controllers reconnect, unreliable net',
    turns: 3,
    isUnreliable: true,
  }),
});

tests.add(SHARDKV1_COURSE, {
  name: 'shardkv1/concurrent/partition-recovery-reliable-clerks',
  goName: 'TestPartitionRecoveryReliableClerks<part>',
  ...partitionRecoveryTest({ title: 'partitioned controllers reconnect under client load', turns: 5, hasClerks: true }),
});

tests.add(SHARDKV1_COURSE, {
  name: 'shardkv1/concurrent/partition-recovery-unreliable-clerks',
  goName: 'TestPartitionRecoveryUnreliableClerks<part>',
  points: 2,
  ...partitionRecoveryTest({
    title: 'partitioned controllers reconnect under client load, unreliable net',
    turns: 3,
    isUnreliable: true,
    hasClerks: true,
  }),
});
