import { definePort } from '../../lab-test/define-port.ts';
import type { Ending } from '../../lab-test/ending.ts';
import type { LabTest } from '../../lab-test/lab-test.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import { CONTROLLERS, changeConcurrently, concurrentControllersTest } from '../concurrent-controllers-test.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { leaveOnlyFirstGroup } from './partition-controller.ts';
import { isMember, KEYS, ShardTester, spreadValues } from './shard-tester.ts';

const WORK_MS = 2_000;
/** Every round starts three servers. A round in which the join succeeds takes longer than this by itself. */
const ROUND_MS = 400;

/** In each round, a new controller lets a new group join and leave. Four rounds run at a time (Go: `concurCtrler`). */
export function concurrentControllersPort(options: { name: string; title: string; isUnreliable?: boolean }): LabTest {
  const { isUnreliable = false } = options;
  return definePort(defineShardkv1Test, concurrentControllersTest(options), {
    isUnreliable,
    groups: 1 + CONTROLLERS * (WORK_MS / ROUND_MS + 1),
    minimum: { operations: 2 * KEYS },
    async run({ cluster }) {
      const tester = await ShardTester.withValues(cluster);
      const endMs = cluster.world.nowMs + WORK_MS;
      await Promise.all(Array.from({ length: CONTROLLERS }, () => work(tester, endMs)));
      await tester.expectValues();
    },
    settle: leaveOnlyFirstGroup,
    // The final phase has a reliable network.
    ...(!isUnreliable && { end }),
  });
}

async function work(tester: ShardTester, endMs: number): Promise<void> {
  const { cluster, wait } = tester;
  for (let round = 0; round < WORK_MS / ROUND_MS && cluster.world.nowMs < endMs; round++) {
    const nextMs = cluster.world.nowMs + ROUND_MS;
    const gid = tester.newGid();
    const controller = cluster.newController();
    await wait(controller.initController());
    await tester.tryJoin(controller, gid);
    if (isMember(await wait(controller.query()), gid)) await tester.tryLeave(controller, gid);
    await cluster.elapse(Math.max(0, nextMs - cluster.world.nowMs));
  }
}

async function end(cluster: Shardkv1Cluster, ending: Ending): Promise<void> {
  ending.stage('four controllers let a group each join and leave, without a pause');
  const controller = cluster.newController();
  const { num } = await cluster.changed(controller.query());
  await changeConcurrently(cluster, { controller, gids: cluster.gids.slice(-CONTROLLERS), num });
  await cluster.expectAll(spreadValues());
}
