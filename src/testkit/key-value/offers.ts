import type { World } from '../../harness/world.ts';
import type { LabEntry } from '../lab-test/lab-entry.ts';
import { lagOf } from '../servers/lag.ts';
import { type Offer, type Store, withStore } from '../servers/playground.ts';
import type { OneServer } from './one-server.ts';
import type { AnyGroup, ServiceGroupOptions } from './service-group.ts';

export function oneServerOffer(
  entry: LabEntry,
  LabCluster: new (world: World, options: { isReliable: boolean; hasLimit: false }) => OneServer & Store,
): Offer {
  return {
    entry,
    options: ['unreliable'],
    build(world, { isReliable }) {
      const cluster = new LabCluster(world, { isReliable, hasLimit: false });
      return { cluster, groups: [[cluster.server]], verbs: { server: cluster.server }, ...withStore(cluster) };
    },
  };
}

export function serviceOffer(
  entry: LabEntry,
  Group: new (world: World, options: ServiceGroupOptions) => AnyGroup,
  { hasSnapshots = false } = {},
): Offer {
  return {
    entry,
    options: hasSnapshots ? ['servers', 'unreliable', 'maxRaftState'] : ['servers', 'unreliable'],
    build(world, shape) {
      const group = new Group(world, shape);
      const { servers } = group;
      return {
        cluster: group,
        group,
        groups: [servers],
        crashable: servers,
        lag: () => lagOf(group),
        ...withStore(group),
      };
    },
  };
}
