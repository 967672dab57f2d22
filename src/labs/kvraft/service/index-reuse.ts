import { durableWrites } from '../../key-value/properties.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { untilStored } from '../until-stored.ts';

const ROUNDS = 3;
const OTHERS = 5;
const HEARTBEATS_MS = 250;

export const indexReuse = defineKvTest({
  name: 'kvraft/service/index-reuse',
  title: 'a pending request does not succeed when a different entry commits at its log index',
  property: durableWrites,
  servers: 3,
  isExtra: true,
  faults: ['leader partitioned, and reconnected after a different entry has taken the index of its pending request'],
  minimum: { operations: ROUNDS * (OTHERS + 3), faults: { partition: 3 * ROUNDS, mute: ROUNDS } },
  async run({ cluster }) {
    const everywhere = cluster.newClerk();
    for (let round = 0; round < ROUNDS; round++) {
      const late = cluster.newClerk();
      await cluster.soon(late.put('k', `early ${round}`));
      const leader = await cluster.electedLeader();
      const others = cluster.others(leader);
      cluster.limit(late, [leader]);
      cluster.partition([leader], others);

      // The others fill the indices that the old leader is going to use.
      const inMajority = cluster.newClerk(others);
      for (let i = 0; i < OTHERS; i++) await cluster.soon(inMajority.append('other', `x ${round} ${i} y`));

      const put = late.put('k', `late ${round}`);
      await untilStored(cluster, leader);
      // The old leader must hear of the new one from the new entries, not from a reply to a call of its own.
      cluster.heal();
      cluster.mute(leader);
      await cluster.elapse(HEARTBEATS_MS);
      cluster.heal();
      cluster.limit(late, cluster.servers);
      await cluster.soon(put);
      await cluster.expectValue(everywhere, 'k', `late ${round}`);
    }
  },
});
