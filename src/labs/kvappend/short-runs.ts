import { delayedReply, lostReply, lostRequest } from '../../testkit/fault-points/message-faults.ts';
import { APPENDS } from '../../testkit/fault-points/store.ts';
import { storeRuns } from '../../testkit/fault-points/store-runs.ts';
import type { ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import { runsOfSearch } from '../../testkit/search/define-search.ts';
import { KvappendCluster } from './cluster.ts';
import { kvappendSearch } from './search.ts';

export const KVAPPEND_RUNS: readonly ShortRuns[] = [
  ...storeRuns({
    makeStore: ({ world }) => ({
      cluster: new KvappendCluster(world, { isReliable: true }),
      operations: APPENDS,
      groups: () => [],
    }),
    // No request is late: a server may forget a request as soon as its clerk says that it has the answer.
    faults: [lostRequest, lostReply, delayedReply],
    runs: { write: 6, otherWrite: 3, get: 3 },
    outages: ['write', 'get'],
  }),
  runsOfSearch(kvappendSearch, 3),
];
