import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';

const ROUNDS = 5;
/** Two of five servers try to elect a leader in this time. */
const ELECTION_TIMEOUT_MS = 1_000;

export const persist2 = defineRaftTest({
  name: 'raft/persistence/persist-2',
  title: 'more persistence: committed entries survive rounds of partitions and restarts',
  property: leaderCompleteness,
  servers: 5,
  faults: ['disconnections and restarts, so that successive majorities share only one restarted server'],
  minimum: { commits: 3 * ROUNDS + 1, elections: ROUNDS, crashes: 3 * ROUNDS, faults: { isolate: 5 * ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree();
      const leader = await cluster.electedLeader();
      const [a, b, c, d] = [1, 2, 3, 4].map((steps) => cluster.next(leader, steps)) as [
        SimNode,
        SimNode,
        SimNode,
        SimNode,
      ];

      // Three servers go on without two.
      cluster.disconnect(a, b);
      await cluster.agree();

      // The two servers that missed something come back with one that did not. That one must lead, or the leader must
      // learn from it.
      cluster.disconnect(leader, c, d);
      cluster.restart(a, b);
      cluster.connect(a, b);
      await cluster.elapse(ELECTION_TIMEOUT_MS);
      cluster.restart(c);
      cluster.connect(c);
      await cluster.agree();

      cluster.connect(d, leader);
    }
    await cluster.agree();
  },
});
