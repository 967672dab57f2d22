import type { KvClerk } from '../../testkit/key-value/kv-clerk.ts';
import { type ServiceLab, serviceSearch } from '../../testkit/search/services/service-search.ts';
import { appendWorkload } from '../../testkit/search/services/workloads.ts';
import { KvCluster } from './cluster.ts';
import { KVRAFT_ENTRY } from './entry.ts';

const LAB: ServiceLab<KvClerk> = {
  entry: KVRAFT_ENTRY,
  makeGroup: (world, options) => new KvCluster(world, options),
  makeWorkload: appendWorkload,
  duplicates: true,
  answersAll: false,
};

export const KVRAFT_SEARCHES = [
  serviceSearch(LAB, { part: 'kvraft/service', runs: { typeScript: 12, go: 20 }, takesSnapshots: false }),
  serviceSearch(LAB, { part: 'kvraft/snapshots', runs: { typeScript: 4, go: 10 }, takesSnapshots: true }),
] as const;
