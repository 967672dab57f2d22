import { exactlyOnce } from '../../key-value/properties.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { expectAppends } from '../expect-appends.ts';
import { appendUnanswered } from '../unanswered-append.ts';

const OTHERS = 12;
const PAUSE_MS = 1_500;
/** If ids are drawn from a thousand numbers, two of 110 clients have the same one in 998 runs of 1,000. */
const PASSERS_BY = [110, 120] as const;

export const lateRetry = defineKvTest({
  name: 'kvraft/service/late-retry',
  title: 'a retry is still detected as a duplicate after many other clients have written',
  property: exactlyOnce,
  hint: 'a client’s entry in the duplicate table expires or is evicted while that client still retries',
  servers: 3,
  isExtra: true,
  faults: ['replies to a client lost, then that client partitioned for 18 s'],
  minimum: { operations: OTHERS + 4, faults: { cut: 2, mute: 1 } },
  async run({ cluster }) {
    const { clerk, append, value } = await appendUnanswered(cluster);
    for (let client = 0; client < OTHERS; client++) {
      await cluster.soon(cluster.newClerk().append('other', `x ${client} y`));
      await cluster.elapse(PAUSE_MS);
    }
    cluster.limit(clerk, cluster.servers);
    await cluster.soon(append);
    await cluster.expectValue(clerk, 'k', value);
  },
  async end(cluster, ending) {
    const clients = ending.draw('clients', PASSERS_BY);
    ending.stage(`${clients} new clients append once each, which fails if two of them pick the same client id`);
    const texts = Array.from({ length: clients }, (_, client) => `x guest ${client} y`);
    for (const text of texts) {
      const clerk = cluster.newClerk();
      await cluster.soon(clerk.append('guests', text));
      cluster.world.stop(clerk.node);
    }
    expectAppends('guests', await cluster.soon(cluster.newClerk().get('guests')), [texts]);
  },
});
