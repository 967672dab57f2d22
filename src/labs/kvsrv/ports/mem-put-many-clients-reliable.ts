import { expectAnswer } from '../../key-value/versioned/expect-answer.ts';
import { beyondCourse } from '../../lab-test/checks.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';
import { expectFewKept, keptForCrowd, memPutManyClientsReliable } from '../server/mem-put-many-clients-reliable.ts';

/** The test of 2025 allows 200 bytes for each client, and that of 2026 allows 10. An entry stands for 100 bytes. */
const ENTRIES_PER_CLERK_IN_2025 = 2;
/** The course's 120 s are for 40,000 puts, or 200,000 in 2025. Ours are 2,000, which spend 6 s in the network. */
const PUTS_MS = 12_000;

export const memPutManyClientsReliablePort = definePort(defineKvsrvTest, memPutManyClientsReliable, {
  minimum: { operations: 0 },
  async run({ cluster }) {
    const { world } = cluster;
    await expectAnswer(cluster.soon(cluster.newClerk().put('k', '', 1)), 'ErrNoKey', 'there is no such key');
    const kept = await keptForCrowd(cluster, (puts) => cluster.soon(puts, PUTS_MS));
    expectFewKept(cluster, kept, world.variation.year === 2025 ? ENTRIES_PER_CLERK_IN_2025 : undefined);
    beyondCourse(world, 'further check', () => expectFewKept(cluster, kept));
  },
});
