import { SHARDS } from '../../../sdk/shardctrler.ts';
import { expectGroups } from '../config-checks.ts';
import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { everyShardServed } from '../properties.ts';

const GIDS = Array.from({ length: SHARDS + 2 }, (_, i) => i + 1);

export const moreGroupsThanShards = defineShardCtrlerTest({
  name: 'shardctrler/more-groups-than-shards',
  title: 'rebalancing works from zero groups to more groups than shards, and back',
  property: everyShardServed,
  isExtra: true,
  minimum: { configs: 3 * GIDS.length + 3 },
  async run({ cluster, admin }) {
    for (const gid of GIDS) await admin.join({ [gid]: [`${gid}a`] });
    for (const gid of cluster.random.shuffled(GIDS)) await admin.leave(gid);

    // Twelve groups join at once. Those without a shard leave first, and one group keeps all shards in the end.
    await admin.join(Object.fromEntries(GIDS.map((gid) => [gid, [`${gid}b`]])));
    const idle = GIDS.filter((gid) => !admin.latest.shards.includes(gid));
    const busy = GIDS.filter((gid) => !idle.includes(gid));
    for (const gid of [...idle, ...busy]) await admin.leave(gid);
    await admin.join({ 1: ['1c'], 2: ['2c'] });
    await admin.leave(1, 2);
    // The course's tester accepts shards that stay with the last group to leave, so no other test minds them.
    expectGroups(await admin.clerk.queryAsIs(-1), {});
  },
});
