import { heartbeatsDoNotWait, termStability } from '../../../../contract/raft.ts';
import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import type { Stages } from '../situation-runs.ts';

/**
 * The answers of one follower are late, and the leader's calls reach it at once. The follower has no reason to stand for
 * election, unless the leader sends it nothing while it waits. One such election may be chance.
 */
export async function lateAnswers(cluster: RaftCluster, stages: Stages): Promise<void> {
  const ROUNDS = 2;
  /** The course's network holds answers back for up to 2.2 s. */
  const LATE_MS = [2_000, 2_200] as const;
  for (let round = 1; round <= ROUNDS; round++) {
    const lateMs = stages.draw('distanceMs', LATE_MS);
    stages.begin(`one follower’s replies to the leader take ${lateMs} ms`);
    await cluster.agree(PATIENTLY);
    const leader = await cluster.leader();
    const follower = cluster.random.pick(cluster.others(leader));
    const term = cluster.watch.roleOf(follower)?.term;
    const sinceMs = cluster.world.nowMs;
    cluster.changeLinks({ latencyMs: [lateMs, lateMs] }, [follower], [leader]);
    await cluster.submit(leader);
    const hasStood = await cluster.watch.until(() => cluster.watch.roleOf(follower)?.term !== term, lateMs);
    cluster.changeLinks({ latencyMs: undefined }, [follower], [leader]);
    if (!hasStood) return;
    if (round === ROUNDS) {
      cluster.failBeyondCourse(heartbeatsDoNotWait, termStability, {
        kind: 'term-changes',
        leader: leader.spec.name,
        term: term ?? 0,
        now: cluster.watch.shownRoles(cluster.servers),
        sinceMs,
        changes: 1,
        slow: follower.spec.name,
      });
    }
    await cluster.sleep(lateMs);
  }
}
