import { linearizability } from '../../../contract/services.ts';
import { variedClients } from '../../../testkit/key-value/varied-clients.ts';
import { workUntil } from '../../../testkit/key-value/versioned/work-until.ts';
import { background } from '../../../testkit/lab-test/background.ts';
import type { TestDefinition } from '../../../testkit/lab-test/define-test.ts';
import { TestList } from '../../../testkit/lab-test/define-test.ts';
import { requireMinimum } from '../../../testkit/lab-test/require-minimum.ts';
import type { Kvraft1Scenario } from '../../kvraft1/lab.ts';
import { KVRAFT1 } from '../../kvraft1/lab.ts';
import { Swarm } from '../swarm.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

const SERVERS = 5;
const CLIENTS = 6;
const STEPS = 18;

interface SwarmTestOptions {
  /** Absent: no snapshots. */
  maxRaftState?: number;
  /** The least number of operations for a verdict. */
  operations?: number;
}

/** Clients that share two keys, while the servers are disturbed in ways that the seed chooses. */
function swarmTest({ maxRaftState, operations = CLIENTS + 2 }: SwarmTestOptions = {}): TestDefinition<Kvraft1Scenario> {
  return {
    title: `a random mix of faults${maxRaftState === undefined ? '' : ', snapshots'}`,
    property: linearizability,
    servers: SERVERS,
    isExtra: true,
    ...(maxRaftState === undefined ? {} : { maxRaftState }),
    faults: ['five kinds of random faults, two at a time'],
    minimum: { operations },
    async run({ cluster }) {
      let isOver = false;
      const clerks = Array.from({ length: cluster.world.variation.clients ?? CLIENTS }, () => cluster.newClerk());
      const work = background(workUntil(cluster, clerks, { keys: ['a', 'b'], isOver: () => isOver }));
      const disturber = new Swarm(cluster);
      await disturber.run(STEPS);
      isOver = true;
      await cluster.soon(work);

      // What everybody has seen must be on the disks by now.
      cluster.restartAll();
      for (const key of ['a', 'b']) await cluster.soon(cluster.newClerk().get(key));
      requireMinimum(disturber.minimums(STEPS));
    },
    end: variedClients,
  };
}

tests.add(KVRAFT1, {
  name: 'kvraft1/service/swarm',
  holdRuns: 1,
  ...swarmTest(),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/snapshots/swarm',
  holdRuns: 1,
  ...swarmTest({ maxRaftState: 1_000 }),
});
