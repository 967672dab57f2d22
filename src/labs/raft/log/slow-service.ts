import { known } from '../../../base/assert.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import { applyOrder } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';

const ROUNDS = 3;
const COMMANDS = 20;
const BATCHES = 3;
const BATCH_COMMANDS = 3;

export const slowService = defineRaftTest({
  name: 'raft/log/slow-service',
  title: 'entries committed while the service is busy are applied once and in order',
  property: applyOrder,
  servers: 3,
  isServiceSlow: true,
  isExtra: true,
  edition: 4,
  faults: [
    'the service takes up to 20 ms to apply each committed entry',
    'a follower’s service is busy while several batches commit',
  ],
  minimum: { commits: ROUNDS * COMMANDS, elections: 1 },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await cluster.electedLeader();
      for (let i = 0; i < COMMANDS; i++) {
        await cluster.start(leader);
        await cluster.elapse(cluster.random.int(0, 5));
      }
      await cluster.agree();
    }
    if (!isBeforeEdition(4, cluster.world.variation)) await commitWhileBusy(cluster);
  },
});

/** A follower learns of one batch after the other, while its service is still at the first entry. */
async function commitWhileBusy(cluster: RaftCluster): Promise<void> {
  const leader = await cluster.currentLeader();
  const release = known(cluster.slowService, 'slow service').hold(cluster.next(leader));
  for (let batch = 0; batch < BATCHES && (await cluster.commitAt(leader, BATCH_COMMANDS)); batch++) {
    await cluster.replicate();
  }
  release();
  await cluster.agree();
}
