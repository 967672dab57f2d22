import type { FinalPhase } from '../../../testkit/lab-test/final-phase.ts';
import type { RaftCluster } from '../cluster.ts';
import { PATIENTLY } from './expect-caught-up.ts';

/** These are more than the round numbers at which people stop a search or cut a batch: 64, 100, 128. */
const ENTRIES = [135, 280] as const;
/** A leader that goes back one entry with each heartbeat has time enough: `backup` is the test of that. */
const SLOWLY = { withinMs: 60_000 };

/**
 * Two logs of a group of three differ in hundreds of entries, and a new leader has to find where they part.
 *
 * @param committed the least and the most entries that the majority commits meanwhile.
 */
export async function longConflict(
  cluster: RaftCluster,
  phase: FinalPhase,
  committed: readonly [number, number] = ENTRIES,
): Promise<void> {
  const [own, others] = [phase.draw('operations', ENTRIES), phase.draw('operations', committed)];
  phase.stage(`a disconnected leader accepts ${own} commands, while the other servers commit ${others} commands`);
  await cluster.agree(PATIENTLY);
  const first = await cluster.electedLeader();
  cluster.disconnect(first);
  await cluster.startMany(first, own);
  await cluster.agree(PATIENTLY);
  const second = await cluster.electedLeader();
  await cluster.startMany(second, others);
  await cluster.agree(SLOWLY);

  cluster.disconnect(second);
  cluster.connect(first);
  await cluster.agree(SLOWLY);
}
