import { exactlyOnce } from '../../key-value/properties.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { expectAppends } from '../expect-appends.ts';

const CLIENTS = 5;
const APPENDS = 10;

export const unreliableOneKey = defineKvTest({
  name: 'kvraft/service/unreliable-one-key',
  title: 'concurrent append to same key, unreliable: exactly once on a lossy network',
  property: exactlyOnce,
  edition: 4,
  servers: 3,
  isUnreliable: true,
  minimum: { operations: CLIENTS * APPENDS + 1 },
  async run({ cluster }) {
    const reader = isBeforeEdition(4, cluster.world.variation) ? undefined : cluster.newClerk();
    if (reader !== undefined) await cluster.soon(reader.put('k', ''));
    const appends = Array.from({ length: CLIENTS }, (_, client) =>
      Array.from({ length: APPENDS }, (_, i) => `x ${client} ${i} y`),
    );
    const clients = appends.map(async (texts) => {
      const clerk = cluster.newClerk();
      for (const text of texts) await cluster.soon(clerk.append('k', text));
    });
    await Promise.all(clients);
    expectAppends('k', await cluster.soon((reader ?? cluster.newClerk()).get('k')), appends);
  },
});
