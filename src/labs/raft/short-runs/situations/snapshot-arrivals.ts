import { termMonotonic } from '../../../../contract/raft.ts';
import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import { SNAPSHOT_INTERVAL } from '../../snapshot-service.ts';
import { agreeUntilDue } from '../../snapshots/snapshot-rounds.ts';
import type { Stages } from '../situation-runs.ts';

/** Every lost call has failed by then, so the leader sends again at the next command. */
const FAILED_MS = 7_500;
const HEARTBEAT_MS = 150;
const LATE_MS = [1_000, 2_000] as const;
const ARRIVAL_MS = 2_000;
/** The follower's clock is so slow that it does not stand for election. */
const SLOW_RATE = 0.01;
const SAVES = 3;

/** Crashes a follower after each of the saves with which it catches up. */
export async function crashAtInstall(cluster: RaftCluster, stages: Stages): Promise<void> {
  for (let skip = 0; skip < SAVES; skip++) {
    const leader = await cluster.currentLeader();
    const [follower, other] = cluster.random.shuffle(cluster.others(leader)) as [SimNode, SimNode];
    stages.begin(
      `${follower.spec.name} needs a snapshot, and crashes while catching up, right after persisting its state (save number ${skip + 1})`,
    );
    // The follower's log has entries, which must not be applied on top of the snapshot.
    await agreeUntilDue(cluster, SNAPSHOT_INTERVAL / 2);
    cluster.service.withoutSnapshots.add(other);
    cluster.partition(follower);
    await agreeUntilDue(cluster, SNAPSHOT_INTERVAL - 1);
    cluster.crashAfter(follower, 'persist', { skip, withinMs: ARRIVAL_MS });
    cluster.heal(follower);
    await cluster.sleep(ARRIVAL_MS + 1);

    // The next leader sends entries. The same snapshot once more would repair the follower's disk.
    cluster.partition(leader);
    cluster.restart(follower);
    await cluster.agree(PATIENTLY);
    cluster.service.withoutSnapshots.delete(other);
    cluster.heal(leader);
  }
}

/** A snapshot arrives that is later than the follower's own, and earlier than what the follower has applied. */
export async function snapshotBehindService(cluster: RaftCluster, stages: Stages): Promise<void> {
  stages.begin('a follower that takes no snapshots receives the leader’s snapshot after applying later entries');
  await agreeUntilDue(cluster, 1);
  const leader = await cluster.currentLeader();
  const follower = cluster.random.pick(cluster.others(leader));
  cluster.service.withoutSnapshots.add(follower);
  const letReply = cluster.drop({ from: follower, to: leader }).stop;
  await cluster.submit(leader);
  await cluster.sleep(FAILED_MS);
  cluster.changeLinks({ holdProbability: 1, holdDelayMs: LATE_MS }, [leader], [follower]);
  await cluster.submit(leader);
  await cluster.sleep(HEARTBEAT_MS);
  cluster.changeLinks({ holdProbability: 0 }, [leader], [follower]);
  letReply();
  await cluster.agree(PATIENTLY);
  await cluster.sleep(LATE_MS[1]);
  await cluster.agree(PATIENTLY);
}

/** A snapshot is the first that a follower hears of a term. Usually a heartbeat comes before it. */
export async function snapshotBringsTerm(cluster: RaftCluster, stages: Stages): Promise<void> {
  const { log, watch } = cluster;
  const follower = cluster.random.pick(cluster.others(await cluster.currentLeader()));
  stages.begin(`${follower.spec.name} misses an election, and the new leader sends it a snapshot`);
  cluster.setClock(follower, SLOW_RATE);
  await cluster.sleep(HEARTBEAT_MS);
  cluster.partition(follower);
  cluster.restart(...cluster.others(follower));
  await cluster.agree(PATIENTLY);
  await agreeUntilDue(cluster, 0);
  await cluster.sleep(FAILED_MS);
  const leader = await cluster.currentLeader();
  const installed = log.installedBy(follower);
  cluster.heal(follower);
  const started = await cluster.submit(leader);
  const hasSnapshot = await watch.until(() => log.installedBy(follower) > installed, ARRIVAL_MS);
  const state = await cluster.state(follower);
  if (!hasSnapshot || !started?.isLeader || state === undefined || state.term >= started.term) return;
  cluster.fail(termMonotonic, {
    kind: 'term-behind',
    node: follower.spec.name,
    term: state.term,
    ahead: { node: leader.spec.name, term: started.term },
    since: cluster.world.event,
    hasInstalled: true,
  });
}
