import { commitNeedsMajority } from '../../../contract/raft.ts';
import type { FinalPhase } from '../../../testkit/lab-test/final-phase.ts';
import type { RaftCluster } from '../cluster.ts';
import { PATIENTLY } from './expect-caught-up.ts';

const SERVERS = 4;
/** The half without a leader holds several elections in this time. */
const SPLIT_MS = 3_000;
const PATIENCE = 4;

/** Splits a new group of four in halves. Only in an even group does "half of the servers" differ from "more than half". */
export async function evenGroup(
  before: RaftCluster,
  phase: FinalPhase,
  { hasCommands }: { hasCommands: boolean },
): Promise<void> {
  phase.stage('the test starts a fresh cluster of four servers and splits it 2–2: neither half is a majority');
  const cluster = before.replaceByNewGroup(SERVERS);
  if (hasCommands) await cluster.agree(PATIENTLY);
  await cluster.electedLeader(PATIENCE);
  // A rival from the first election has given up by the second look.
  const leader = await cluster.electedLeader(PATIENCE);
  const half = [leader, cluster.random.pick(cluster.others(leader))];
  const rest = cluster.others(...half);
  const leadsRest = () => rest.some((server) => cluster.watch.leads(server));
  cluster.partition(half, rest);
  const started = hasCommands ? await cluster.start(leader) : undefined;
  // Votes that were on their way have arrived after that.
  await cluster.elapse(10);
  const ledBefore = leadsRest();
  await cluster.elapse(SPLIT_MS);
  if (started?.isLeader)
    cluster.expectNotApplied(commitNeedsMajority, started.index, 'although only two of four servers can have it');
  cluster.partition(rest);
  if (!ledBefore) await cluster.expectNoLeader();

  cluster.partition(cluster.others(leader));
  await cluster.electedLeader(PATIENCE);
  if (hasCommands) await cluster.agree(PATIENTLY);
}
