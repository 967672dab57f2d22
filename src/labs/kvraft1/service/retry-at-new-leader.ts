import { certainRefusal } from '../../key-value/versioned/certain-refusal.ts';
import { maybeAfterRetry } from '../../key-value/versioned/properties.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';

const ROUNDS = 3;
/** The entry reaches the followers in this time, and they do not miss their leader yet. */
const REPLICATION_MS = 150;

export const retryAtNewLeader = defineKvraft1Test({
  name: 'kvraft1/service/retry-at-new-leader',
  title: 'a put replicated just before its leader crashes returns ErrMaybe on retry',
  property: maybeAfterRetry,
  servers: 3,
  isExtra: true,
  faults: ['leader crashed after its followers stored a client’s request, before their replies arrived'],
  minimum: { operations: 3 * ROUNDS, faults: { cut: 2 * ROUNDS, crash: ROUNDS } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    await cluster.write(clerk, 'k', 'start');
    for (let round = 0; round < ROUNDS; round++) {
      const { version } = await cluster.soon(clerk.get('k'));
      const leader = await cluster.electedLeader();
      const followers = cluster.others(leader);

      // The followers get the entry, and their answers are lost: no server knows that the entry could be committed.
      const letAnswer = cluster.cut(followers, [leader]);
      const put = clerk.put('k', `round ${round}`, version);
      await cluster.elapse(REPLICATION_MS);
      cluster.crash(leader);
      letAnswer();

      // The retry puts a second entry into the log. The first one takes effect, the second one finds its version.
      await cluster.soon(put);
      await cluster.soon(clerk.get('k'));
      cluster.restart(leader);
    }
  },
  end: certainRefusal,
});
