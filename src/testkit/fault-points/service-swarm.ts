import { linearizability } from '../../contract/services.ts';
import type { World } from '../../harness/world.ts';
import type { ServiceScenario } from '../key-value/labs.ts';
import type { Reader } from '../key-value/read-without-minorities.ts';
import type { AnyGroup, ServiceGroupOptions } from '../key-value/service-group.ts';
import { variedClients } from '../key-value/varied-clients.ts';
import type { TestDefinition } from '../lab-test/define-test.ts';
import type { FinalPhase } from '../lab-test/final-phase.ts';
import type { LabTest, ShortRun } from '../lab-test/lab-test.ts';
import { runsOfSearch } from '../search/define-search.ts';
import { firstOperations, SWARM_FACTS } from './first-operations.ts';
import type { PointRun } from './point-run.ts';
import type { Operations, Store } from './store.ts';
import { observedOf, SMALL_LOGS } from './store-clients.ts';
import { SERVICE_FAULTS, storeRuns } from './store-runs.ts';
import { unchangedStore } from './unchanged-store.ts';

interface Service<Clerk extends Reader, Group> {
  group: new (world: World, options: ServiceGroupOptions) => Group;
  operations: Operations<Clerk>;
  search: LabTest;
  takesSnapshots: boolean;
}

/** The test of a replicated key/value service that has its short runs. */
export function serviceSwarm<Clerk extends Reader, Group extends AnyGroup & Store<Clerk>['cluster']>({
  group,
  operations,
  search,
  takesSnapshots,
}: Service<Clerk, Group>): TestDefinition<ServiceScenario<Group>> {
  const makeStore = ({ world, random }: PointRun): Store<Clerk> => {
    const maxRaftState = takesSnapshots ? random.pick(SMALL_LOGS) : -1;
    const cluster = new group(world, { servers: 3, isReliable: true, maxRaftState });
    return { cluster, operations, groups: () => [cluster] };
  };
  const snapshots = takesSnapshots && { maxRaftState: 1_000 };
  const crowd: ShortRun = {
    property: linearizability,
    limits: { virtualMs: 300_000 },
    prepare(world) {
      const cluster = new group(world, { servers: 5, isReliable: true, maxRaftState: -1, ...snapshots });
      const run = (phase: FinalPhase) => variedClients(cluster, phase).then(() => cluster.expectLinearizable());
      return { ...observedOf({ cluster, operations, groups: () => [cluster] }), run };
    },
  };
  const runs = takesSnapshots ? { write: 24, get: 4 } : { write: 24, otherWrite: 4, get: 12 };
  return {
    ...SWARM_FACTS,
    holdRuns: 1,
    servers: 3,
    ...snapshots,
    minimum: { operations: 10 },
    run: ({ cluster }) => firstOperations<Clerk>(cluster, operations),
    shortRuns: [
      ...storeRuns({ makeStore, faults: SERVICE_FAULTS, runs, outages: takesSnapshots ? [] : ['write', 'get'] }),
      () => [crowd],
      runsOfSearch(search, 6),
      ...(takesSnapshots ? [unchangedStore(makeStore)] : []),
    ],
  };
}
