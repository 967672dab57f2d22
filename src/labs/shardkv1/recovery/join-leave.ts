import { background } from '../../lab-test/background.ts';
import { within } from '../../lab-test/within.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { atEveryStep } from '../every-step.ts';
import { changeWaitsForGroups } from '../properties.ts';
import { groupsRestart } from '../step-faults.ts';

const KEYS = 60;
/** A change whose groups all answer takes far less. */
const HANGING_MS = 3_000;

export const joinLeave = defineShardkv1Test({
  name: 'shardkv1/recovery/join-leave',
  title: 'join/leave while a group is down',
  property: changeWaitsForGroups,
  groups: 2,
  faults: ['a group that must give up shards is down'],
  minimum: { operations: 2 * KEYS, faults: { crash: 6, restart: 6 } },
  async run({ cluster, controller }) {
    const values = await cluster.putAll(KEYS);
    cluster.start(2);
    const joined = await changeWhileDown(cluster, { gid: 1, change: () => controller.join(2) });
    await cluster.expectConfig(controller, joined);
    const left = await changeWhileDown(cluster, { gid: 2, change: () => controller.leave(2) });
    await cluster.expectConfig(controller, left);
    await cluster.expectAll(values);
  },
  end: atEveryStep(groupsRestart),
});

/** Begins a change that needs a group which is down. It must end when the group is back, and not before. */
export async function changeWhileDown<T>(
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
