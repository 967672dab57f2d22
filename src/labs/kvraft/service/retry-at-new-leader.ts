import { exactlyOnce } from '../../key-value/properties.ts';
import { defineKvTest } from '../define-kv-test.ts';

const ROUNDS = 3;
/** The entry reaches the followers in this time, and they do not miss their leader yet. */
const REPLICATION_MS = 150;

export const retryAtNewLeader = defineKvTest({
  name: 'kvraft/service/retry-at-new-leader',
  title: 'a request that the old leader replicated runs once, even if retried at the new leader',
  property: exactlyOnce,
  servers: 3,
  isExtra: true,
  faults: ['leader crashed after its followers stored a client’s request, before their replies arrived'],
  minimum: { operations: 2 * ROUNDS + 1, faults: { cut: 2 * ROUNDS, crash: ROUNDS } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    let value = 'x start y';
    await cluster.soon(clerk.put('k', value));
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await cluster.electedLeader();
      const followers = cluster.others(leader);

      // The followers get the entry, and their answers are lost: no server knows that the entry could be committed.
      const letAnswer = cluster.cut(followers, [leader]);
      const append = clerk.append('k', `x ${round} y`);
      await cluster.elapse(REPLICATION_MS);
      cluster.crash(leader);
      letAnswer();

      // The clerk's retry puts the append into the log a second time, and then both entries are committed.
      await cluster.soon(append);
      value += `x ${round} y`;
      await cluster.expectValue(clerk, 'k', value);
      cluster.restart(leader);
    }
  },
});
