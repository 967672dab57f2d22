import { oneWriterPerVersion } from '../../key-value/versioned/properties.ts';
import { putNext } from '../../key-value/versioned/put-next.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';

const CLIENTS = 4;
const PUTS = 25;
const LATE_MS = [0, 1_500] as const;

export const lateCopies = defineKvsrvTest({
  name: 'kvsrv/late-copies',
  title: 'duplicated and delayed requests do not undo later writes',
  property: oneWriterPerVersion,
  isExtra: true,
  faults: ['every request delivered again, up to 1.5 s later', 'a fifth of the requests delayed by up to 1.5 s'],
  minimum: { operations: CLIENTS * PUTS, faults: { 'link-quality': CLIENTS } },
  async run({ cluster }) {
    const clients = Array.from({ length: CLIENTS }, async (_, client) => {
      const clerk = cluster.newClerk();
      cluster.changeRequests(clerk.node, {
        duplicateProbability: 1,
        duplicateDelayMs: LATE_MS,
        holdProbability: 0.2,
        holdDelayMs: LATE_MS,
      });
      let version = 0;
      for (let n = 0; n < PUTS; n++) {
        version = await putNext(clerk, { key: 'k', value: `${client} ${n}`, version });
      }
    });
    await cluster.soon(Promise.all(clients), 120_000);
    await cluster.elapse(LATE_MS[1]);
    await cluster.soon(cluster.newClerk().get('k'));
  },
});
