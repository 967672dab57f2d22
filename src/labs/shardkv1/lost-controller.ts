import { background } from '../lab-test/background.ts';
import type { Shardkv1Cluster } from './cluster.ts';
import type { Controller } from './controller.ts';

/** The controller goes on asking the group that is down for so long. */
const UNDER_WAY_MS = [0, 1_000] as const;

/**
 * Cuts a controller off in the middle of a change, because a group is down, and lets a new one take over when the group is
 * back.
 *
 * @param turn in even turns group `gid` joins group 1, in odd ones it leaves.
 * @returns the new controller, and what lets the other one come back.
 */
export async function loseController(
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
