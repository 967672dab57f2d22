import { progress } from '../../key-value/properties.ts';
import { ELECTION_MS } from '../../key-value/service-group.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { untilStored } from '../until-stored.ts';

const ROUNDS = 2;

export const deposedLeader = defineKvTest({
  name: 'kvraft/service/deposed-leader',
  title: 'a request to a deposed leader completes, even if no other client writes',
  property: progress,
  servers: 3,
  isExtra: true,
  faults: ['leader partitioned with a pending request, and reconnected once there is a new leader'],
  minimum: { operations: 2 * ROUNDS + 1, faults: { partition: 2 * ROUNDS, mute: ROUNDS } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    let value = 'x start y';
    await cluster.soon(clerk.put('k', value));
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await cluster.electedLeader();
      cluster.partition([leader], cluster.others(leader));
      cluster.limit(clerk, [leader]);
      const append = clerk.append('k', `x ${round} y`);
      await untilStored(cluster, leader);
      await cluster.elapse(2 * ELECTION_MS);
      await cluster.until(
        progress,
        'the other servers elect a leader',
        async () => (await cluster.electedLeader()) !== leader,
      );

      // No other entry ever takes the index of the request. The new term alone must tell the old leader that it has
      // lost it.
      cluster.heal();
      cluster.limit(clerk, cluster.servers);
      await cluster.soon(append);
      value += `x ${round} y`;
      await cluster.expectValue(clerk, 'k', value);
    }
  },
});
