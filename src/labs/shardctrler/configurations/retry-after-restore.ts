import { known } from '../../../base/assert.ts';
import { background } from '../../lab-test/background.ts';
import { deafen } from '../../servers/lose-answers.ts';
import { expectSame } from '../config-checks.ts';
import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { exactlyOnce } from '../properties.ts';

/** A controller that trims its log does so within this many moves. */
const MOVES = 60;
const LONG_NAME_CHARS = 100;

export const retryAfterRestore = defineShardCtrlerTest({
  name: 'shardctrler/retry-after-restore',
  title: 'restarted servers do not reapply a join whose reply was lost',
  property: exactlyOnce,
  isExtra: true,
  faults: ['replies to a clerk lost until all servers have restarted'],
  minimum: { configs: MOVES + 2, faults: { cut: 2, restart: 3 } },
  async run({ cluster, admin }) {
    await admin.join({ 1: ['1'.padEnd(LONG_NAME_CHARS, 'a')] });
    const clerk = cluster.newClerk();
    const letHear = deafen(cluster, { from: [clerk.node], to: cluster.servers, text: '"2a"' });
    const join = background(clerk.join({ 2: ['2a'] }));
    while ((await admin.clerk.query(-1)).num === admin.latest.num) await cluster.elapse(20);
    cluster.limit(clerk, []);
    letHear();
    await admin.review(1, { ...admin.latest.groups, 2: ['2a'] });

    for (let i = 0; i < MOVES; i++) {
      const shard = i % admin.latest.shards.length;
      await admin.move(shard, 3 - known(admin.latest.shards[shard], `shard ${shard}`));
    }
    cluster.restartAll();
    cluster.limit(clerk, cluster.servers);
    await join;
    expectSame(
      exactlyOnce,
      await admin.clerk.query(-1),
      admin.latest,
      'after a join that was retried across a restart',
    );
  },
});
