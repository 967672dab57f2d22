import { freshReads } from '../../key-value/properties.ts';
import { readAroundConfirmation } from '../../key-value/read-around-confirmation.ts';
import { within } from '../../lab-test/within.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';

const ROUNDS = 4;
/** A server that would answer from memory needs a few milliseconds. */
const ANSWER_MS = 60;

export const staleRead = defineKvraft1Test({
  name: 'kvraft1/service/stale-read',
  title: 'a leader that is partitioned right after a read does not serve stale reads',
  property: freshReads,
  servers: 3,
  isExtra: true,
  faults: ['leader partitioned together with a client, right after a read'],
  minimum: { operations: 4 * ROUNDS, faults: { partition: 2 * ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      const reader = cluster.newClerk();
      await cluster.write(reader, 'k', `old ${round}`);
      const leader = await cluster.electedLeader();
      const others = cluster.others(leader);
      cluster.partition([leader], others);
      cluster.limit(reader, [leader]);
      await cluster.write(cluster.newClerk(others), 'k', `new ${round}`);

      // The election has just ended. If the old leader had a lease, it must be over by now.
      const read = reader.get('k');
      await within(cluster.world, ANSWER_MS, read);
      cluster.heal();
      cluster.limit(reader, cluster.servers);
      await cluster.soon(read);
      cluster.expectLinearizable();
    }
  },
  end: readAroundConfirmation,
});
