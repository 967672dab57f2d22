import { oneServerLab, type StoreScenario } from '../../testkit/key-value/labs.ts';
import { KvappendCluster } from './cluster.ts';
import { KVAPPEND_ENTRY } from './entry.ts';

export type KvappendScenario = StoreScenario<KvappendCluster>;

/**
 * The key/value server of 2024. No test delivers a request after its call has returned: the course's network never does,
 * and so a server may forget a request as soon as its clerk says that it has the answer.
 */
export const KVAPPEND = oneServerLab(KVAPPEND_ENTRY, KvappendCluster);
