import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { termMonotonic } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';

const ROUNDS = 5;
/** An election timeout is shorter than this. */
const ELECTION_MS = 1_000;

export const termSurvivesCrash = defineRaftTest({
  name: 'raft/persistence/term-survives-crash',
  title: 'a term learned from a denied RequestVote survives a crash',
  property: termMonotonic,
  servers: 3,
  isExtra: true,
  faults: ['a server crashes right after denying its vote to a candidate with a higher term'],
  minimum: { commits: 2 * ROUNDS, faults: { 'crash-point': ROUNDS, isolate: ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      // A server without the last entry stands for election again and again, in ever later terms.
      await cluster.agree();
      const leader = await cluster.electedLeader();
      const [follower, lagging] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, SimNode];
      cluster.disconnect(lagging);
      await cluster.agree();
      await cluster.elapse(ELECTION_MS);

      // The server that it asks refuses its vote, and is in the later term from then on.
      cluster.partition([follower, lagging]);
      cluster.mute(follower);
      cluster.crashAfter(follower, 'reply', { withinMs: ELECTION_MS });
      await cluster.watch.until(() => !follower.isAlive, ELECTION_MS);
      cluster.restart(follower);
      cluster.heal();
    }
    await cluster.agree();
  },
});
