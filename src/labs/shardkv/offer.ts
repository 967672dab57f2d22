import { known } from '../../base/assert.ts';
import { key2shard } from '../../sdk/shardkv.ts';
import { waitingCall } from '../../testkit/lab-test/observations/observation.ts';
import { lagOfGroups } from '../../testkit/servers/lag.ts';
import { type Offer, withStore } from '../../testkit/servers/playground.ts';
import { administration } from '../shardctrler/contract.ts';
import { GIDS, type Gid, ShardKvCluster } from './cluster.ts';
import { SHARDKV_ENTRY } from './entry.ts';

export const SHARDKV_OFFER: Offer = {
  entry: SHARDKV_ENTRY,
  options: ['servers', 'unreliable', 'maxRaftState'],
  build(world, shape) {
    const cluster = new ShardKvCluster(world, shape);
    const { ctrlers, admin } = cluster;
    const groups = [ctrlers, ...cluster.groups.values()];
    return {
      cluster,
      groups: groups.map(({ servers }) => servers),
      crashable: groups.flatMap(({ servers }) => servers),
      shards: {
        groups: cluster.groups,
        controller: ctrlers,
        join: (...gids: Gid[]) => cluster.join(...gids),
        leave: (...gids: Gid[]) => cluster.leave(...gids),
        ownerOf: async (key) => (await cluster.config()).shards[key2shard(key)],
        hasOwnLimit: true,
        soon: () =>
          ctrlers.until(
            administration,
            () => !world.pendingCalls.some(({ node }) => node === admin.node),
            (_, withinMs) => known(waitingCall(world, [admin.node], withinMs), 'call of the admin'),
          ),
      },
      before: () => cluster.join(GIDS[0]),
      lag: () => lagOfGroups(groups),
      ...withStore(cluster),
    };
  },
};
