import { exactlyOnce } from '../../key-value/properties.ts';
import { background } from '../../lab-test/background.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { expectAppends } from '../expect-appends.ts';

const CLIENTS = 4;
const APPENDS = 6;

export const heldBackRequests = defineKvTest({
  name: 'kvraft/service/held-back-requests',
  title: 'a client request that arrives after its retry and later requests takes effect once',
  property: exactlyOnce,
  servers: 3,
  isExtra: true,
  faults: ['half of the clients’ requests delayed by 0.6 to 3 s', 'leader crashed while requests are delayed'],
  minimum: { operations: CLIENTS * APPENDS + 1, faults: { 'link-quality': CLIENTS, crash: 2 } },
  async run({ cluster }) {
    const appends = Array.from({ length: CLIENTS }, (_, client) =>
      Array.from({ length: APPENDS }, (_, i) => `x ${client} ${i} y`),
    );
    const clients = appends.map(async (texts) => {
      const clerk = cluster.newClerk();
      cluster.changeLinks({ holdProbability: 0.5, holdDelayMs: [600, 3_000] }, [clerk.node]);
      for (const text of texts) await clerk.append('k', text);
    });
    const allDone = background(Promise.all(clients));
    for (let crash = 0; crash < 2; crash++) {
      await cluster.elapse(1_500);
      const leader = await cluster.electedLeader();
      cluster.crash(leader);
      await cluster.elapse(500);
      cluster.restart(leader);
    }
    await cluster.soon(allDone, 60_000);
    // The requests that clerks gave up arrive now.
    await cluster.elapse(3_000);
    expectAppends('k', await cluster.soon(cluster.newClerk().get('k')), appends);
  },
});
