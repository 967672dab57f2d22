import type { Ending } from '../../lab-test/ending.ts';
import { leaderNeedsMajority } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';

/** The candidate has stood again when the votes arrive. */
const LATE_MS = [2_000, 4_000] as const;
const ELECTION_MS = 5_000;
const REQUEST_MS = 20;
/** The voters' clocks are so slow that they do not stand themselves. */
const SLOW_RATE = 0.02;

/** All votes of one election arrive in a later one. A tally for each election is not enough then. */
export async function lateMajority(cluster: RaftCluster, ending: Ending): Promise<void> {
  const { watch } = cluster;
  const lateMs = ending.draw('pauseMs', LATE_MS);
  ending.stage(`all votes for a candidate are delayed by ${lateMs} ms, and the candidate’s later RPCs are lost`);
  const candidate = cluster.random.pick(cluster.others(await cluster.electedLeader()));
  const voters = cluster.others(candidate);
  const term = () => watch.termOf(candidate);
  const termBefore = term();
  for (const voter of voters) cluster.setClock(voter, SLOW_RATE);
  cluster.mute(...voters);
  cluster.changeLinks({ latencyMs: [lateMs, lateMs] }, voters, [candidate]);
  await watch.until(() => term() > termBefore, ELECTION_MS);
  await cluster.elapse(REQUEST_MS);
  cluster.cut([candidate], voters);
  const askedTerm = (await cluster.state(candidate))?.term ?? term();
  if (!(await watch.until(() => watch.leads(candidate) && term() > askedTerm, 2 * lateMs))) return;
  cluster.fail(leaderNeedsMajority, {
    message: `${candidate.spec.name} became leader with votes from an earlier term`,
    expected: `no leader: no request from ${candidate.spec.name} has arrived since those of term ${askedTerm}`,
    actual: `${candidate.spec.name} claims to be leader of term ${term()}`,
    hint: 'count a vote only if currentTerm is still the term of the request (§5.2)',
  });
}
