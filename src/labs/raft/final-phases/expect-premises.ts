import { logCompaction } from '../../../contract/raft.ts';
import type { FinalPhase } from '../../../testkit/lab-test/final-phase.ts';
import { repair } from '../../../testkit/servers/repair.ts';
import type { RaftCluster } from '../cluster.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { STATE_LIMIT_BYTES, submitMany } from '../snapshots/snapshot-rounds.ts';
import { PATIENTLY } from './expect-caught-up.ts';

// A correct design may come through a scenario without using the feature that the test is about. So a final phase that has not
// seen the feature brings about a situation in which every correct design needs it.

const PATIENCE = 4;
/** A log with so many commands exceeds the limit of the persisted state in any encoding. */
const COMMANDS = 25 * SNAPSHOT_INTERVAL;
const SAVE_MS = 1_000;

/** Expects that the lead can pass to another server, unless it has done so. */
export async function expectSecondLeader(cluster: RaftCluster, phase: FinalPhase): Promise<void> {
  if (cluster.watch.leaders.size > 1) return;
  phase.stage('only one server has led so far, so the test disconnects it, and the others must elect a leader');
  repair(cluster, [cluster]);
  cluster.partition(await cluster.leader(PATIENCE));
  await cluster.leader(PATIENCE);
}

/** Expects that a server takes a snapshot, unless one has. A waiver of the limit of size does not cover this. */
export async function expectSnapshot(cluster: RaftCluster, phase: FinalPhase): Promise<void> {
  const { servers } = cluster;
  const isSaved = () => servers.some(({ disk }) => disk.snapshot !== '');
  if (isSaved()) return;
  phase.stage(`no server has saved a snapshot so far, so the test submits ${COMMANDS} more commands`);
  repair(cluster, [cluster]);
  await submitMany(cluster, COMMANDS);
  await cluster.agree(PATIENTLY);
  await cluster.sleep(SAVE_MS);
  // A server that trims its log, but does not save the snapshot, fails the tests that need the snapshot.
  const isTrimmed = servers.some(({ disk }) => disk.state !== '' && disk.stateSizeBytes < STATE_LIMIT_BYTES);
  if (isSaved() || isTrimmed) return;
  cluster.fail(logCompaction, {
    kind: 'no-snapshot',
    nodes: servers.map(({ spec }) => spec.name),
    stateBytes: Math.max(...servers.map(({ disk }) => disk.stateSizeBytes)),
  });
}
