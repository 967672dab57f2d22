import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import { nextMessage } from '../../servers/next-message.ts';
import { termMonotonic } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';

const ROUNDS = 5;
/** In these further rounds, the server crashes when its step is over. */
const WHOLE_STEP_ROUNDS = 3;
/** An election timeout is shorter than this. */
const ELECTION_MS = 1_000;

export const termSurvivesCrash = defineRaftTest({
  name: 'raft/persistence/term-survives-crash',
  title: 'a term learned from a denied RequestVote survives a crash',
  property: termMonotonic,
  servers: 3,
  isExtra: true,
  edition: 4,
  faults: ['a server crashes right after denying its vote to a candidate with a higher term'],
  minimum: { commits: 2 * ROUNDS, faults: { 'crash-point': ROUNDS, isolate: ROUNDS } },
  async run({ cluster }) {
    const rounds = ROUNDS + (isBeforeEdition(4, cluster.world.variation) ? 0 : WHOLE_STEP_ROUNDS);
    for (let round = 0; round < rounds; round++) {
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
      if (round >= ROUNDS) await restartAfterReply(cluster, follower, lagging);
      else {
        cluster.crashAfter(follower, 'reply', { withinMs: ELECTION_MS });
        await cluster.watch.until(() => !follower.isAlive, ELECTION_MS);
        cluster.restart(follower);
      }
      cluster.heal();
    }
    await cluster.agree();
  },
});

/** The voter shows its term after the step in which it replies. So the check needs no field of the reply. */
async function restartAfterReply(cluster: RaftCluster, voter: SimNode, candidate: SimNode): Promise<void> {
  const { watch, world } = cluster;
  const before = watch.termOf(voter);
  const reply = await nextMessage(world, 'onReply', {
    matches: ({ from, to }) => from === candidate && to === voter,
    withinMs: 2 * ELECTION_MS,
  });
  const term = watch.termOf(voter);
  if (reply === undefined || term <= before || term !== watch.termOf(candidate)) return;
  cluster.disconnect(voter);
  cluster.restart(voter);
  const state = await cluster.state(voter);
  if (state === undefined || state.term >= term) return;
  cluster.fail(termMonotonic, {
    message: `${voter.spec.name} went back from term ${term} to term ${state.term}`,
    expected: `a term of at least ${term}, in which ${voter.spec.name} had replied to ${candidate.spec.name}`,
    actual: `it reports term ${state.term} after a restart`,
  });
}
