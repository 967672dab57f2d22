import { repair } from '../../../../testkit/servers/repair.ts';
import type { RaftCluster } from '../../cluster.ts';
import { expectCaughtUp, PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import { SNAPSHOT_INTERVAL } from '../../snapshot-service.ts';
import { agreeUntilDue } from '../../snapshots/snapshot-rounds.ts';
import type { Stages } from '../situation-runs.ts';

/** The place of the last entry, and the number of commands that would make the next snapshot due then. */
const PLACES = [
  ['just before', 1],
  ['at the end of', 0],
  ['just after', SNAPSHOT_INTERVAL - 1],
] as const;
const MISSED = [SNAPSHOT_INTERVAL, 3 * SNAPSHOT_INTERVAL] as const;

/** A server needs a snapshot, and no command follows that could make up for a mistake. */
export async function quietAtSnapshots(cluster: RaftCluster, stages: Stages): Promise<void> {
  for (const [place, left] of PLACES) {
    for (const crashes of [false, true]) {
      const leader = await cluster.currentLeader();
      const away = cluster.random.pick(cluster.others(leader));
      stages.begin(
        `${away.spec.name} ${crashes ? 'restarts' : 'reconnects'} needing a snapshot; the last log entry is ${place} that snapshot, and no command follows`,
      );
      cluster.partition(away);
      if (crashes) cluster.crash(away);
      await cluster.submitMany(leader, stages.draw('operations', MISSED));
      await agreeUntilDue(cluster, left);
      await cluster.sleep(stages.draw('pauseMs', [0, 1_000]));
      repair(cluster, [cluster]);
      await expectCaughtUp(cluster);

      // The server has nothing but what it saved when it caught up.
      if (cluster.random.chance(0.5)) {
        cluster.restart(away);
        await expectCaughtUp(cluster);
      }
      await cluster.agree(PATIENTLY);
    }
  }
}
