import { known } from '../../../base/assert.ts';
import type { RaftCluster } from '../cluster.ts';

export const TWO_CANDIDATES_ROUNDS = 4;
/** Both candidates stand in the same term within this time, which is more than two election timeouts. */
const ELECTIONS_MS = 2_000;
const HEARTBEATS_MS = 200;

/** Lets two candidates that cannot reach each other ask a third server for its vote. */
export async function contests(cluster: RaftCluster): Promise<void> {
  /** A server whose clock is twice as fast stands first. */
  const FAST_RATE = 2;
  for (let round = 0; round < TWO_CANDIDATES_ROUNDS; round++) {
    // Both candidates heard the leader's last heartbeat together. So they stand within a timeout of each other, in
    // the same term.
    const voter = await cluster.leader();
    const candidates = cluster.others(voter);
    const first = known(candidates[round < TWO_CANDIDATES_ROUNDS / 2 ? 0 : 1], 'candidate');
    cluster.setClock(first, FAST_RATE);
    await cluster.sleep(HEARTBEATS_MS);
    cluster.mute(voter);
    cluster.separate(...candidates);
    await cluster.sleep(ELECTIONS_MS);
    cluster.setClock(first, 1);
    cluster.heal();
  }
  await cluster.leader();
}
