import { changeConcurrently } from '../change-concurrently.ts';
import type { CtrlerCluster } from '../cluster.ts';
import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { exactlyOnce } from '../properties.ts';

const CRASHES = 4;

export const crashesUnderLoad = defineShardCtrlerTest({
  name: 'shardctrler/crashes-under-load',
  title: 'joins and leaves take effect once despite leader crashes and partitions',
  property: exactlyOnce,
  isExtra: true,
  faults: ['leader crashed', 'leader partitioned away', 'all servers restarted'],
  minimum: { configs: 87, faults: { crash: CRASHES / 2 + 3, isolate: CRASHES / 2 } },
  async run({ cluster, admin }) {
    const [outcome] = await Promise.all([
      changeConcurrently(cluster, { clerks: 3, rounds: 15, pauseMs: 100 }),
      disturb(cluster),
    ]);
    await admin.review(outcome.changes, outcome.staying);
  },
});

/**
 * Takes the leader away again and again while requests are on their way. Requests that clerks repeat must not take
 * effect a second time.
 */
async function disturb(cluster: CtrlerCluster): Promise<void> {
  const { random, servers } = cluster;
  for (let i = 0; i < CRASHES; i++) {
    await cluster.elapse(random.int(300, 700));
    const victim = cluster.leader ?? random.pick(servers);
    if (i % 2 === 0) {
      cluster.crash(victim);
      await cluster.elapse(random.int(300, 700));
      cluster.restart(victim);
    } else {
      cluster.disconnect(victim);
      await cluster.elapse(random.int(300, 700));
      cluster.connect(victim);
    }
  }
  cluster.crashAll();
  await cluster.elapse(200);
  cluster.restartAll();
}
