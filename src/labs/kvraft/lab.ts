import { type ServiceScenario, serviceLab } from '../../testkit/key-value/labs.ts';
import { KvCluster } from './cluster.ts';
import { KVRAFT_ENTRY } from './entry.ts';

export type KvScenario = ServiceScenario<KvCluster>;

/** The key/value service with appends. */
export const KVRAFT = serviceLab(KVRAFT_ENTRY, KvCluster);
