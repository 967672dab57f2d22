import { durableWrites } from '../key-value/properties.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import { FIRST_GID } from './configs.ts';
import { defineShardkv1Test } from './define-shardkv1-test.ts';
import { changesEnd } from './properties.ts';

const KEYS = 60;
const CONTROLLERS = 4;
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
      const startMs = cluster.world.nowMs;
      let configurations = 0;
      const goesOn = () => {
        const workedMs = cluster.world.nowMs - startMs;
        return workedMs < WORK_MS || (configurations < CONTROLLERS && workedMs < MOST_WORK_MS);
      };
      const work = Array.from({ length: CONTROLLERS }, async (_, i) => {
        const gid = FIRST_GID + 1 + i;
        cluster.start(gid);
        const own = cluster.newController();
        await own.initController();
        while (goesOn()) {
          const next = await own.join(gid);
          configurations = Math.max(configurations, next.num - 1);
          await own.leave(gid);
        }
      });
      await cluster.changed(Promise.all(work), MOST_WORK_MS + 60_000);
      const { num } = await cluster.changed(controller.query());
      if (num < CONTROLLERS) {
        cluster.fail(changesEnd, {
          message: 'concurrent controllers block all configuration changes',
          expected: `at least ${CONTROLLERS} configurations by ${CONTROLLERS} controllers in ${MOST_WORK_MS / 1_000} s`,
          actual: `${num}: a change that one of them started is never completed, and blocks the following ones`,
        });
      }
      await cluster.expectAll(values);
    },
  });
}
