import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../cluster.ts';

export const ROUNDS = 6;
/** An election timeout is shorter than this. */
const ELECTION_MS = 2_000;
/** A request and its answer take less. */
const ROUND_TRIP_MS = 10;

/**
 * Elects a leader of three servers with the vote of one other server. One of these two crashes and restarts right then.
 * The third server, which knows nothing of the election, stands in the same term, and can ask only the one that
 * crashed. If that server forgot the election, the third becomes a second leader of the term.
 *
 * The third server is certain to stand in that term. Both candidates heard the last heartbeat together, so their
 * timeouts end within less than a timeout of each other, and the server that restarts needs a whole one before it
 * stands.
 *
 * @param who crashes: the server that gave its vote, or the one that was elected.
 */
export async function electionMemory(cluster: RaftCluster, who: 'voter' | 'winner'): Promise<void> {
  for (let round = 0; round < ROUNDS; round++) {
    // The leader makes no calls, but answers. The two others reach only the leader, and not each other.
    const voter = await cluster.electedLeader();
    const [a, b] = cluster.others(voter) as [SimNode, SimNode];
    cluster.mute(voter);
    cluster.separate(a, b);

    // In odd rounds the voter crashes as soon as its answer has left, at the latest when the winner leads.
    if (who === 'voter' && round % 2 === 1) {
      cluster.crashAfter(voter, 'reply', { withinMs: ELECTION_MS });
      if (await cluster.watch.until(() => !voter.isAlive, ELECTION_MS)) cluster.restart(voter);
    }
    await cluster.watch.until(() => [a, b].some((server) => cluster.watch.leads(server)), ELECTION_MS);
    const winner = cluster.watch.leads(a) ? a : b;
    const rival = winner === a ? b : a;
    const [crashed, bystander] = who === 'voter' ? [voter, winner] : [winner, voter];
    if (who === 'winner' || round % 2 === 0) cluster.restart(crashed);

    cluster.disconnect(bystander);
    cluster.connect(rival, crashed);
    cluster.mute(crashed);
    const term = cluster.watch.termOf(rival);
    await cluster.watch.until(() => cluster.watch.termOf(rival) > term, ELECTION_MS);
    await cluster.elapse(ROUND_TRIP_MS);

    cluster.heal();
    await cluster.agree();
  }
}
