import { freshReads } from '../../key-value/properties.ts';
import { within } from '../../lab-test/within.ts';
import { defineKvTest } from '../define-kv-test.ts';

const ROUNDS = 4;
/** A server that would answer from memory needs a few milliseconds. */
const ANSWER_MS = 60;

export const staleRead = defineKvTest({
  name: 'kvraft/service/stale-read',
  title: 'a leader that is partitioned right after a read does not serve stale reads',
  property: freshReads,
  servers: 3,
  isExtra: true,
  faults: ['leader partitioned together with a client, right after a read'],
  minimum: { operations: 4 * ROUNDS, faults: { partition: 2 * ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      const reader = cluster.newClerk();
      await cluster.soon(reader.put('k', `old ${round}`));
      await cluster.soon(reader.get('k'));
      const leader = await cluster.electedLeader();
      const others = cluster.others(leader);
      cluster.partition([leader], others);
      cluster.limit(reader, [leader]);
      await cluster.soon(cluster.newClerk(others).put('k', `new ${round}`));

      // The election has just ended. If the old leader had a lease, it must be over by now.
      const read = reader.get('k');
      const early = await within(cluster.world, ANSWER_MS, read);
      if (early !== undefined && early !== `new ${round}`) {
        await cluster.blame(['k'], {
          message: 'a deposed leader answered a get',
          expected: JSON.stringify(`new ${round}`),
          actual: JSON.stringify(early),
        });
      }
      cluster.heal();
      cluster.limit(reader, cluster.servers);
      await cluster.soon(read);
      await cluster.expectValue(reader, 'k', `new ${round}`);
    }
  },
});
