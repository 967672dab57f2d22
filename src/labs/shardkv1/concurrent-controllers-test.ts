import { durableWrites } from '../key-value/properties.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import type { Shardkv1Cluster } from './cluster.ts';
import { FIRST_GID } from './configs.ts';
import type { Controller } from './controller.ts';
import { defineShardkv1Test } from './define-shardkv1-test.ts';
import { changesEnd } from './properties.ts';

const KEYS = 60;
export const CONTROLLERS = 4;
const WORK_MS = 2_000;
/** Controllers whose changes take long work on until there are as many configurations as controllers. */
const MOST_WORK_MS = 20_000;

/** Controllers let groups join and leave at the same time, each a group of its own. */
export function concurrentControllersTest(options: { name: string; title: string; isUnreliable?: boolean }): LabTest {
  return defineShardkv1Test({
    ...options,
    property: durableWrites,
    groups: 1 + CONTROLLERS,
    minimum: { operations: 2 * KEYS },
    async run({ cluster, controller }) {
      const values = await cluster.putAll(KEYS);
      const gids = Array.from({ length: CONTROLLERS }, (_, i) => FIRST_GID + 1 + i);
      await changeConcurrently(cluster, { controller, gids, num: 1 });
      await cluster.expectAll(values);
    },
  });
}

interface Contest {
  controller: Controller;
  /** A group for each controller, which does not run yet. */
  gids: readonly number[];
  /** The number of the current configuration. */
  num: number;
}

/** @throws PropertyViolated when controllers that work at the same time keep each other from changing anything. */
export async function changeConcurrently(
  cluster: Shardkv1Cluster,
  { controller, gids, num: first }: Contest,
): Promise<void> {
  const startMs = cluster.world.nowMs;
  let configurations = 0;
  const goesOn = () => {
    const workedMs = cluster.world.nowMs - startMs;
    return workedMs < WORK_MS || (configurations < CONTROLLERS && workedMs < MOST_WORK_MS);
  };
  const work = gids.map(async (gid) => {
    cluster.start(gid);
    const own = cluster.newController();
    await own.initController();
    while (goesOn()) {
      const next = await own.join(gid);
      configurations = Math.max(configurations, next.num - first);
      await own.leave(gid);
    }
  });
  await cluster.changed(Promise.all(work), MOST_WORK_MS + 60_000);
  const { num } = await cluster.changed(controller.query());
  if (num - first + 1 < CONTROLLERS) {
    cluster.fail(changesEnd, {
      message: 'concurrent controllers block all configuration changes',
      expected: `at least ${CONTROLLERS} configurations by ${CONTROLLERS} controllers in ${MOST_WORK_MS / 1_000} s`,
      actual: `${num - first + 1}: a change that one of them started is never completed, and blocks the following ones`,
    });
  }
}
