import { key2shard } from '../../sdk/shardkv1.ts';
import { lagOfGroups } from '../../testkit/servers/lag.ts';
import { type Offer, withStore } from '../../testkit/servers/playground.ts';
import { CHANGE_MS, Shardkv1Cluster } from './cluster.ts';
import { FIRST_GID, firstConfig } from './controller.ts';
import { SHARDKV1_ENTRY } from './entry.ts';

export const SHARDKV1_OFFER: Offer = {
  entry: SHARDKV1_ENTRY,
  options: ['servers', 'unreliable', 'maxRaftState'],
  build(world, shape) {
    const cluster = new Shardkv1Cluster(world, { ...shape, groups: 3 });
    cluster.start(...cluster.gids.slice(1));
    const groups = [...cluster.groups.values()];
    const controller = cluster.newController();
    return {
      cluster,
      groups: [[cluster.configServer], ...groups.map(({ servers }) => servers)],
      crashable: cluster.servers,
      shards: {
        groups: cluster.groups,
        controller: controller.node,
        join: (...gids) => controller.join(...gids),
        leave: (...gids) => controller.leave(...gids),
        ownerOf: async (key) => (await controller.query()).shards[key2shard(key)],
        // One change may move all shards, one after the other.
        soon: (answer) => cluster.changed(answer, 2 * CHANGE_MS),
      },
      before: () => cluster.changed(controller.initConfig(firstConfig(cluster.namesOf(FIRST_GID)))),
      lag: () => lagOfGroups(groups),
      ...withStore(cluster),
    };
  },
};
