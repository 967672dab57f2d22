import { exactlyOnce } from '../../contract/shardctrler.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { atEveryPoint } from '../../testkit/fault-points/at-every-point.ts';
import { groupsRestart, untilElected } from '../../testkit/fault-points/group-faults.ts';
import { outage } from '../../testkit/fault-points/message-faults.ts';
import type { PointRun } from '../../testkit/fault-points/point-run.ts';
import type { SmallWorkload } from '../../testkit/fault-points/small-workload.ts';
import { watchRpcs } from '../../testkit/fault-points/small-workload.ts';
import { SERVICE_FAULTS } from '../../testkit/fault-points/store-runs.ts';
import type { ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import { runsOfSearch } from '../../testkit/search/define-search.ts';
import { lagOf } from '../../testkit/servers/lag.ts';
import { CtrlerCluster } from './cluster.ts';
import { Administrators, shardctrlerSearch } from './search.ts';

/** A clerk changes or queries the configuration. Its rival has made as many calls, so their requests have equal numbers. */
function oneCall(run: PointRun): SmallWorkload & { client(): SimNode } {
  const cluster = new CtrlerCluster(run.world, 3);
  const groups = () => [cluster];
  const admins = new Administrators(cluster, run.draws);
  const [clerk, rival] = [cluster.newClerk(), cluster.newClerk()];
  return {
    cluster,
    groups,
    client: () => clerk.node,
    observed: {
      lag: () => lagOf(cluster),
      stats: () => ({ peers: cluster.servers.length, commits: admins.log.completed, faults: cluster.faults.schedule }),
    },
    events: [
      { what: 'a second clerk makes a call', happen: () => run.attempt(admins.operate(rival)) },
      { what: 'another clerk changes the configuration', happen: () => run.attempt(admins.commit()) },
      groupsRestart(groups),
    ],
    async setUp() {
      await untilElected(groups());
      for (const each of [clerk, rival]) await admins.operate(each);
    },
    act(reach) {
      watchRpcs({ cluster, groups }, ({ from }) => from === clerk.node, reach);
      return admins.operate(clerk);
    },
    // A clerk fails the run by itself when a call takes too long.
    soon: (calls) => calls,
    async readBack() {
      await admins.operate(clerk);
      await admins.verify();
    },
  };
}

const series = { what: 'a clerk calls the controller', property: exactlyOnce, workload: oneCall };

export const SHARDCTRLER_RUNS: readonly ShortRuns[] = [
  atEveryPoint({ ...series, faults: SERVICE_FAULTS, runs: 12 }),
  atEveryPoint({ ...series, faults: [outage], runs: 1 }),
  runsOfSearch(shardctrlerSearch, 3),
];
