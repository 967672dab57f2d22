import { ownResult } from '../../../contract/rsm.ts';
import { drawsHolds } from '../../../harness/holds.ts';
import { background } from '../../../testkit/lab-test/background.ts';
import type { TestDefinition } from '../../../testkit/lab-test/define-test.ts';
import { TestList } from '../../../testkit/lab-test/define-test.ts';
import { requireMinimum } from '../../../testkit/lab-test/require-minimum.ts';
import { within } from '../../../testkit/lab-test/within.ts';
import type { RsmCluster } from '../../rsm/cluster.ts';
import type { RsmScenario } from '../../rsm/lab.ts';
import { RSM } from '../../rsm/lab.ts';
import { Swarm } from '../swarm.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

const CLIENTS = 4;
const STEPS = 18;
/** With holds of goroutines, each step lasts until there is a new leader. */
const STEPS_WITH_HOLDS = 10;
/** A client looks elsewhere when a server has not answered by then. */
const PATIENCE_MS = 400;
const PAUSE_MS = [0, 40] as const;

/** Clients submit requests anywhere, while the servers are disturbed in ways that the seed chooses. */
function swarmTest({ maxRaftState }: { maxRaftState?: number } = {}): TestDefinition<RsmScenario> {
  return {
    title: `a random mix of faults${maxRaftState === undefined ? '' : ', snapshots'}`,
    property: ownResult,
    servers: 5,
    isExtra: true,
    ...(maxRaftState === undefined ? {} : { maxRaftState }),
    faults: ['five kinds of random faults, two at a time'],
    minimum: { sums: CLIENTS },
    async run({ cluster }) {
      let isOver = false;
      const clients = Array.from({ length: CLIENTS }, (_, id) => background(work(cluster, id, () => isOver)));
      const disturber = new Swarm(cluster);
      await disturber.run(drawsHolds(cluster.world.variation) ? STEPS_WITH_HOLDS : STEPS);
      cluster.restartAll();
      // Some seeds leave the group hardly time for a leader. So the clients work on for a while.
      for (let i = 0; i < CLIENTS; i++) await cluster.submit();
      isOver = true;
      await Promise.all(clients);
      cluster.submissions.check();
      requireMinimum(disturber.minimums(STEPS));
    },
  };
}

async function work(cluster: RsmCluster, id: number, isOver: () => boolean): Promise<void> {
  const random = cluster.world.stream(`client ${id}`);
  while (!isOver()) {
    const server = cluster.leader ?? random.pick(cluster.servers);
    await within(cluster.world, PATIENCE_MS, cluster.submitAt(server));
    await cluster.elapse(random.between(...PAUSE_MS));
  }
}

tests.add(RSM, {
  name: 'rsm/swarm',
  holdRuns: 1,
  ...swarmTest(),
});

tests.add(RSM, { name: 'kvraft1/snapshots/rsm-swarm', ...swarmTest({ maxRaftState: 1_000 }) });
