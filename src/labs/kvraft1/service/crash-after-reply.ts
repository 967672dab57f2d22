import { durableWrites } from '../../key-value/properties.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';

const ROUNDS = 4;
const CRASH_WITHIN_MS = 10_000;

export const crashAfterReply = defineKvraft1Test({
  name: 'kvraft1/service/crash-after-reply',
  title: 'a write survives a leader crash right after the reply',
  property: durableWrites,
  servers: 3,
  isExtra: true,
  faults: ['leader crashed immediately after replying to a client'],
  minimum: { operations: 3 * ROUNDS, faults: { 'crash-point': ROUNDS } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    let crashes = 0;
    await cluster.write(clerk, 'k', 'start');
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await cluster.electedLeader();
      cluster.crashAfter(leader, 'reply', { withinMs: CRASH_WITHIN_MS });
      await cluster.write(clerk, 'k', `round ${round}`);
      if (!leader.isAlive) crashes++;
      await cluster.soon(clerk.get('k'));
      cluster.restart(leader);
    }
    requireMinimum([{ what: 'crashes right after a reply', least: 1, count: crashes }]);
  },
});
