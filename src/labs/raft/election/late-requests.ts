import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import { voteOnce } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { lateMajority } from '../endings/late-majority.ts';
import { holdRounds } from '../rounds.ts';
import { askWithStaleTerm } from './stale-candidate.ts';

const ROUNDS = 2;
/** The loser asks the voter in this time, in the term that it has lost. */
const CONTEST_MS = 1_000;
/** One of the candidates comes to a later term than the other in this time. */
const APART_MS = 1_500;
const ELECTION_MS = 3_000;
/** The copies arrive when the next election is over. */
const LATE_MS = [8_000, 8_200] as const;
/** The voter's clock is so slow that it never stands for election. */
const SLOW_RATE = 0.02;

export const lateRequests = defineRaftTest({
  name: 'raft/election/late-requests',
  title: 'a RequestVote with a stale term is rejected',
  property: voteOnce,
  hint: 'a RequestVote from an earlier term is granted, or changes votedFor (Figure 2, RequestVote, receiver rule 1)',
  servers: 3,
  isExtra: true,
  edition: 4,
  faults: [
    'two candidates request the vote of a third server, whose clock is slow, in the same terms',
    'the losing candidate’s RequestVote RPCs are delivered again 8 s later',
    'a candidate’s RequestVote is delayed until the voter is in a later term',
  ],
  minimum: { faults: { partition: 2 * ROUNDS, mute: ROUNDS, 'link-quality': 2 * ROUNDS } },
  async run({ cluster }) {
    if (!isBeforeEdition(4, cluster.world.variation)) await holdRounds(1, () => askWithStaleTerm(cluster));
    for (let round = 0; round < ROUNDS; round++) {
      // Both candidates heard the leader's last heartbeat together. So they stand within a timeout of each other, in
      // the same term.
      const voter = await cluster.electedLeader();
      const candidates = cluster.others(voter) as [SimNode, SimNode];
      const copyRequests = (from: SimNode, duplicateProbability: number) => {
        cluster.changeLinks({ duplicateProbability, duplicateDelayMs: LATE_MS }, [from], [voter]);
      };
      const hasLeader = () => candidates.some((server) => cluster.watch.leads(server));
      cluster.setClock(voter, SLOW_RATE);
      cluster.mute(voter);
      cluster.separate(...candidates);
      await cluster.watch.until(hasLeader, ELECTION_MS);
      // Both may lead, in different terms.
      const loser = candidates.find((server) => !cluster.watch.leads(server)) ?? candidates[0];
      copyRequests(loser, 1);
      await cluster.elapse(CONTEST_MS);
      copyRequests(loser, 0);

      // The candidates elect a leader without the voter. So the voter comes to a later term, in which it has voted for
      // nobody.
      cluster.partition([loser]);
      await cluster.elapse(APART_MS);
      cluster.partition(candidates);
      await cluster.elapse(APART_MS);
      await cluster.watch.until(hasLeader, ELECTION_MS);
      cluster.connect(voter);
      await cluster.elapse(LATE_MS[1]);
      cluster.setClock(voter, 1);
    }
    await cluster.electedLeader();
  },
  end: lateMajority,
});
