import { knownOutcome } from '../../key-value/versioned/properties.ts';
import { background } from '../../lab-test/background.ts';
import { within } from '../../lab-test/within.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';

const DOWN_MS = 8_000;

export const nobodyAnswers = defineKvraft1Test({
  name: 'kvraft1/service/nobody-answers',
  title: 'a put waits while all servers are down, and completes when they are back',
  property: knownOutcome,
  servers: 3,
  isExtra: true,
  faults: ['all servers down for 8 s'],
  minimum: { operations: 4, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    const version = await cluster.write(clerk, 'k', 'before');
    cluster.crashAll();
    const put = background(clerk.put('k', 'after', version));
    const early = await within(cluster.world, DOWN_MS, put);
    if (early !== undefined) {
      cluster.fail(knownOutcome, {
        message: 'a put returned while all servers were down',
        expected: 'no result yet: the outcome of the put is unknown',
        actual: early,
      });
    }
    cluster.restartAll();
    await cluster.soon(put);
    await cluster.soon(clerk.get('k'));
  },
});
