import { electionRestriction } from '../../../../contract/raft.ts';
import { type Evidence, evidence } from '../../../../testkit/lab-test/evidence.ts';
import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import { SNAPSHOT_INTERVAL } from '../../snapshot-service.ts';
import { agreeUntilDue } from '../../snapshots/snapshot-rounds.ts';
import type { Stages } from '../situation-runs.ts';

/** These reach beyond the snapshot that the others take meanwhile. */
const TAIL = [2 * SNAPSHOT_INTERVAL, 4 * SNAPSHOT_INTERVAL] as const;
/** Lost RPCs fail after up to 7 s. */
const INSTALL_MS = 10_000;
const CAMPAIGN_MS = 3_000;

/**
 * Two of five servers have the same uncommitted entries. One of them installs a snapshot that conflicts with these, and the
 * other asks for its vote. No majority can elect that candidate, so only the reply shows a mistake.
 */
export async function voteAfterInstall(cluster: RaftCluster, stages: Stages): Promise<void> {
  const { log, watch, world } = cluster;
  const voter = await cluster.leader();
  const stale = cluster.random.pick(cluster.others(voter));
  stages.begin(
    `${voter.spec.name} installs a snapshot that conflicts with its longer log, and ${stale.spec.name}, which still has that log, asks for its vote`,
  );
  cluster.partitionAllBut([voter, stale]);
  await cluster.submitMany(voter, stages.draw('operations', TAIL));
  await cluster.replicate();
  cluster.partitionAllBut(cluster.others(voter, stale));
  await cluster.agree(PATIENTLY);
  const index = await agreeUntilDue(cluster, 0);
  await cluster.replicate();

  // No entry follows the snapshot, since it would replace the stale ones.
  cluster.heal(voter);
  if (!(await watch.until(() => cluster.countApplied(index) === cluster.connected.length, INSTALL_MS))) return;
  await cluster.replicate();

  // The voter sends no requests, so the candidate cannot catch up.
  cluster.partitionAllBut([voter, stale]);
  cluster.mute(voter);
  const replies: { isGrant(): boolean | undefined; sighting: Evidence }[] = [];
  world.observers.add({
    onReply(rpc, value) {
      const request = rpc.from === stale && rpc.to === voter ? watch.messages.possibleVote(rpc) : undefined;
      if (request === undefined) return;
      const sighting = evidence('mistake', { node: voter, event: world.event }, `votes for ${stale.spec.name}`);
      replies.push({ isGrant: watch.messages.grantIn(rpc, request, value), sighting });
    },
  });
  await cluster.sleep(CAMPAIGN_MS);
  const grant = replies.find(({ isGrant }) => isGrant());
  if (grant === undefined || log.mayHaveApplied(stale, index)) return;
  cluster.failOrWarn(electionRestriction, {
    kind: 'vote-for-stale-log',
    node: voter.spec.name,
    candidate: stale.spec.name,
    index,
    granted: grant.sighting.event,
    evidence: [grant.sighting],
  });
}
