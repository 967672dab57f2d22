import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { leaderNeedsMajority } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { evenGroup } from '../endings/even-group.ts';

/** An answer takes long enough for the request to be repeated. */
const SLOW_MS = 150;
/** An answer arrives in a later term than it is for. */
const LATE_MS = 1_500;
const ANSWER_MS = 5;
const ELECTION_MS = 2_000;
/** The voters' clocks are so slow that they do not stand themselves. */
const SLOW_RATE = 0.02;

export const oneVoter = defineRaftTest({
  name: 'raft/election/one-voter',
  title: 'duplicate and delayed votes from one server do not add up to a majority',
  property: leaderNeedsMajority,
  hint: 'a candidate counts replies instead of voters, although a retried RequestVote may be granted twice; it counts a vote from an earlier term (Raft §5.2)',
  servers: 5,
  isExtra: true,
  faults: [
    'a candidate can reach only one voter at first, and only a different voter in later terms',
    'one voter’s RequestVote replies take 0.15 or 1.5 s',
    'the voters’ clocks run slow',
  ],
  minimum: { faults: { partition: 4, 'link-quality': 2, clock: 4 } },
  async run({ cluster }) {
    const leader = await cluster.electedLeader();
    const [candidate, ...others] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, ...SimNode[]];
    const [first, second] = others as [SimNode, SimNode];
    const campaign = { candidate, openTerm: cluster.watch.termOf(candidate) };
    const answerAfter = (ms: number | undefined) =>
      cluster.changeLinks({ latencyMs: ms === undefined ? undefined : [ms, ms] }, [first], [candidate]);
    for (const voter of [first, second]) cluster.setClock(voter, SLOW_RATE);
    // In between the candidate reaches nobody. So it never asks both voters in one term.
    const reachOnly = async (voter: SimNode) => {
      cluster.partition();
      await stand(cluster, campaign, 1);
      cluster.partition([candidate, voter]);
    };
    await reachOnly(first);
    answerAfter(SLOW_MS);
    await stand(cluster, campaign, 2);
    answerAfter(LATE_MS);
    await stand(cluster, campaign, 2);

    // The first one's votes arrive while the second one votes.
    await reachOnly(second);
    await stand(cluster, campaign, 3);

    answerAfter(undefined);
    for (const voter of [first, second]) cluster.setClock(voter, 1);
    cluster.heal();
    await cluster.electedLeader();
  },
  end: (cluster, ending) => evenGroup(cluster, ending, { hasCommands: false }),
});

interface Campaign {
  candidate: SimNode;
  /** The last term in which the candidate reached everybody. It may have won that one, and not heard of the next. */
  openTerm: number;
}

/** Lets a server stand so many times. It must not win. */
async function stand(cluster: RaftCluster, { candidate, openTerm }: Campaign, times: number): Promise<void> {
  const { watch } = cluster;
  const term = () => watch.termOf(candidate);
  const last = term() + times;
  const hasWon = () => watch.leads(candidate) && term() > openTerm;
  await watch.until(() => term() >= last || hasWon(), times * ELECTION_MS);
  await cluster.elapse(ANSWER_MS);
  if (!hasWon()) return;
  cluster.fail(leaderNeedsMajority, {
    message: `${candidate.spec.name} became leader with two of five votes`,
    expected: `no leader: ${candidate.spec.name} has reached only one other server since it entered term ${term()}`,
    actual: `${candidate.spec.name} claims to be leader of term ${term()}`,
  });
}
