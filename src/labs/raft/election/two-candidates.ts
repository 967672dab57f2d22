import { known } from '../../../base/assert.ts';
import { voteOnce } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';

const ROUNDS = 4;
/** Both candidates stand in the same term within this time, which is more than two election timeouts. */
const ELECTIONS_MS = 2_000;
/** A server whose clock is twice as fast stands first. */
const FAST_RATE = 2;
const HEARTBEATS_MS = 200;
const COPY_MS = [5, 300] as const;

export const twoCandidates = defineRaftTest({
  name: 'raft/election/two-candidates',
  title: 'a server votes for only one of two candidates in the same term',
  property: voteOnce,
  servers: 3,
  isExtra: true,
  faults: [
    'two candidates cannot reach each other, but both reach a third server, which only replies to RPCs',
    'one candidate’s clock runs fast',
  ],
  minimum: { faults: { mute: ROUNDS, partition: ROUNDS, clock: 2 * ROUNDS } },
  run: ({ cluster }) => contests(cluster),
  async end(cluster, ending) {
    const lateMs = ending.draw('pauseMs', COPY_MS);
    ending.stage(
      `two candidates compete for one server’s vote, and every RPC request is delivered again up to ${lateMs} ms later`,
    );
    cluster.changeLinks({ duplicateProbability: 1, duplicateDelayMs: [0, lateMs] });
    await contests(cluster);
  },
});

async function contests(cluster: RaftCluster): Promise<void> {
  for (let round = 0; round < ROUNDS; round++) {
    // Both candidates heard the leader's last heartbeat together. So they stand within a timeout of each other, in
    // the same term.
    const voter = await cluster.electedLeader();
    const candidates = cluster.others(voter);
    const first = known(candidates[round < ROUNDS / 2 ? 0 : 1], 'candidate');
    cluster.setClock(first, FAST_RATE);
    await cluster.elapse(HEARTBEATS_MS);
    cluster.mute(voter);
    cluster.separate(...candidates);
    await cluster.elapse(ELECTIONS_MS);
    cluster.setClock(first, 1);
    cluster.heal();
  }
  await cluster.electedLeader();
}
