import { catchUp } from '../../../../contract/raft.ts';
import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import { background, loseAnswersTo } from '../../../../testkit/verbs.ts';
import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import { agreeUntilDue } from '../../snapshots/snapshot-rounds.ts';
import type { Stages } from '../situation-runs.ts';

/** A follower does not miss its leader yet. */
const ABSENT_MS = 120;

/**
 * A follower takes a snapshot of entries that its leader believes it to lack. The leader's service is busy, so the leader
 * has no snapshot to send instead: the two have to find together with entries.
 */
export async function entriesBeforeSnapshot(cluster: RaftCluster, stages: Stages): Promise<void> {
  const ENTRIES = [2, 6] as const;
  const APPLIED_MS = 1_000;
  const { watch, log } = cluster;
  const has = (server: SimNode, index: number) => log.countApplied(index, [server]) === 1;
  // Some leaders send entries again only when a heartbeat has been answered, and others do it blindly.
  for (const hearsHeartbeats of [true, false]) {
    const entries = stages.draw('operations', ENTRIES);
    stages.begin(
      'a follower takes a snapshot before its leader does, and the leader resends entries that the snapshot covers',
    );
    const due = (await agreeUntilDue(cluster, entries)) + entries;
    const leader = await cluster.leader();
    const [follower, other] = cluster.random.shuffle(cluster.others(leader)) as [SimNode, SimNode];
    const release = cluster.service.hold(leader);
    // A leader may wait for its service before it takes another command.
    const start = (command: string) => void background(cluster.submit(leader, command));

    cluster.partition(follower);
    const text = cluster.freshCommand();
    for (let i = 1; i < entries; i++) start(cluster.freshCommand());
    start(text);
    await watch.until(() => has(other, due), ABSENT_MS);
    const letReply = hearsHeartbeats
      ? loseAnswersTo(cluster, { from: [leader], to: [follower], text })
      : cluster.drop({ from: follower, to: leader }).stop;
    cluster.heal(follower);
    await watch.until(() => has(follower, due), APPLIED_MS);
    await cluster.sleep(1);
    letReply();

    const term = watch.roleOf(leader)?.term;
    const isDeposed = () => !watch.leads(leader) || watch.roleOf(leader)?.term !== term;
    start(cluster.freshCommand());
    const isOver = await watch.until(() => has(follower, due + 1) || isDeposed(), PATIENTLY.withinMs);
    if (!isOver && has(other, due + 1)) {
      cluster.fail(catchUp, log.behind(follower, due + 1, PATIENTLY.withinMs));
    }
    release();
    await cluster.agree(PATIENTLY);
  }
}
