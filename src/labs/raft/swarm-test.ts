import { drawsHolds } from '../../harness/holds.ts';
import type { TestDefinition } from '../../testkit/lab-test/define-test.ts';
import type { ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import { LeaderChanges } from '../../testkit/servers/leader-changes.ts';
import type { RaftCluster } from './cluster.ts';
import type { Features } from './features.ts';
import { PATIENTLY } from './final-phase.ts';
import type { RaftScenario } from './lab.ts';
import { expectLeader } from './search/bare-majority.ts';

/** Runs with holds of goroutines have neither a final phase nor short runs, and change leaders more often instead. */
const LEADER_CHANGES = { usual: 3, withHolds: 16 };

export type SwarmTest = Omit<TestDefinition<RaftScenario>, 'title' | 'property'>;

/** The test that has a part's short runs. */
export function swarmTest(features: Features, shortRuns: readonly ShortRuns[]): SwarmTest {
  return {
    servers: 5,
    faults: ['leaders replaced', 'rigged elections', 'delayed messages', 'random faults'],
    minimum: { commits: features.hasCommands ? 2 : 0, elections: 1 },
    run: ({ cluster }) => changeLeaders(cluster, features),
    shortRuns,
  };
}

/** Replaces leaders that have commands in flight. What they could not commit must not be in the way afterwards. */
async function changeLeaders(cluster: RaftCluster, { hasCommands, crashes }: Features): Promise<void> {
  const { servers, watch, world } = cluster;
  const propose = () => {
    if (!hasCommands) return;
    for (const server of servers.filter((each) => watch.leads(each))) void cluster.submit(server);
  };
  await cluster.leader();
  if (hasCommands) await cluster.agree();
  const changes = drawsHolds(world.variation) ? LEADER_CHANGES.withHolds : LEADER_CHANGES.usual;
  await new LeaderChanges(cluster, cluster.random, crashes).run(changes, propose);
  await expectLeader(cluster, PATIENTLY);
  if (hasCommands) await cluster.agree(PATIENTLY);
}
