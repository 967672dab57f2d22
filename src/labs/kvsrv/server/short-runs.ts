import { oddTextRuns } from '../../../testkit/fault-points/every-input.ts';
import { MESSAGE_FAULTS } from '../../../testkit/fault-points/message-faults.ts';
import type { PointRun } from '../../../testkit/fault-points/point-run.ts';
import { racingClerks } from '../../../testkit/fault-points/racing-clerks.ts';
import { VERSIONS } from '../../../testkit/fault-points/store.ts';
import { storeRuns } from '../../../testkit/fault-points/store-runs.ts';
import type { ShortRuns } from '../../../testkit/lab-test/lab-test.ts';
import { runsOfSearch } from '../../../testkit/search/define-search.ts';
import { KvsrvCluster } from '../cluster.ts';
import { clerkSearch } from '../search.ts';

const makeStore = ({ world }: PointRun) => ({
  cluster: new KvsrvCluster(world, { isReliable: true }),
  operations: VERSIONS,
  groups: () => [],
});

export const KVSRV_INPUTS: readonly ShortRuns[] = [oddTextRuns(makeStore)];

export const KVSRV_RUNS: readonly ShortRuns[] = [
  ...storeRuns({
    makeStore,
    faults: MESSAGE_FAULTS,
    runs: { write: 4, otherWrite: 3, get: 1 },
    outages: ['write', 'get'],
    getOutageShare: 1 / 3,
  }),
  racingClerks(makeStore),
  runsOfSearch(clerkSearch, 1),
];
