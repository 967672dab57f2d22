import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { voteOnce } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';

const ELECTION_MS = 2_000;
/** The candidate's clock is so slow that it starts no second election. */
const SLOW_RATE = 0.2;
/** A request and its reply take less. */
const ROUND_TRIP_MS = 20;

/**
 * Delays a RequestVote until its receiver is in a later term, in which it has not voted. The candidate is still in the term
 * of the request, and reaches nobody else. Only terms and roles are read, so the RPCs may have any form.
 *
 * @returns false if the servers did not come into these terms, as with pre-vote.
 */
export async function askWithStaleTerm(cluster: RaftCluster): Promise<boolean> {
  const { watch } = cluster;
  const voter = await cluster.electedLeader();
  const [candidate, ahead] = cluster.random.shuffled(cluster.others(voter)) as [SimNode, SimNode];
  const term = watch.termOf(voter) + 1;
  cluster.setClock(candidate, SLOW_RATE);
  cluster.disconnect(ahead);
  const isAhead = await watch.until(() => watch.termOf(ahead) > term, 2 * ELECTION_MS);
  cluster.delay('request', candidate, voter);
  cluster.mute(voter);
  if (isAhead) await watch.until(() => watch.termOf(candidate) >= term, ELECTION_MS / SLOW_RATE);

  // The voter learns the later term from a reply, so nobody asks for its vote.
  cluster.faults.inject({ kind: 'reconnect', node: voter.id, to: [ahead.id] });
  cluster.mute(ahead);
  await watch.until(() => watch.termOf(voter) > term, ELECTION_MS);
  const isStale = watch.termOf(voter) > term && watch.termOf(candidate) === term && !watch.leads(candidate);
  const voterTerm = watch.termOf(voter);
  cluster.deliverDelayed();
  if (isStale && (await watch.until(() => watch.leads(candidate), ROUND_TRIP_MS)) && watch.termOf(candidate) === term) {
    cluster.fail(voteOnce, {
      message: `${candidate.spec.name} became leader with a vote for a stale term`,
      expected: `${voter.spec.name}, which is in term ${voterTerm}, rejects the RequestVote of term ${term}`,
      actual: `${candidate.spec.name} claims to be leader of term ${term}, and has reached no other server`,
    });
  }
  cluster.setClock(candidate, 1);
  cluster.heal();
  return isStale;
}
