import type { RaftCluster } from '../../cluster.ts';
import type { Features } from '../../features.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import { SNAPSHOT_INTERVAL } from '../../snapshot-service.ts';
import type { Stages } from '../situation-runs.ts';

/** These are more than the round numbers at which people stop a search or cut a batch: 64, 100, 128. */
const ENTRIES = [135, 280] as const;
/** The leader's whole log is then of a later term than the entries in conflict. */
const BEYOND_SNAPSHOT = [SNAPSHOT_INTERVAL, 4 * SNAPSHOT_INTERVAL] as const;
/** A leader that goes back one entry with each heartbeat has time enough: `backup` is the test of that. */
const SLOWLY = { withinMs: 60_000 };

/** Two logs of a group of three differ in hundreds of entries, and a new leader has to find where they part. */
export async function longConflict(cluster: RaftCluster, stages: Stages, { takesSnapshots }: Features): Promise<void> {
  const committed = takesSnapshots ? BEYOND_SNAPSHOT : ENTRIES;
  const [own, others] = [stages.draw('operations', ENTRIES), stages.draw('operations', committed)];
  stages.begin(`a disconnected leader accepts ${own} commands, while the other servers commit ${others} commands`);
  const first = await cluster.leader();
  cluster.partition(first);
  await cluster.submitMany(first, own);
  await cluster.agree(PATIENTLY);
  const second = await cluster.leader();
  await cluster.submitMany(second, others);
  await cluster.agree(SLOWLY);

  cluster.partition(second);
  cluster.heal(first);
  await cluster.agree(SLOWLY);
}
