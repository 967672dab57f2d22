import { durableWrites } from '../../key-value/properties.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import { defineKvTest } from '../define-kv-test.ts';

const ROUNDS = 4;
const CRASH_WITHIN_MS = 10_000;

export const crashAfterReply = defineKvTest({
  name: 'kvraft/service/crash-after-reply',
  title: 'a write survives a leader crash right after the reply',
  property: durableWrites,
  servers: 3,
  isExtra: true,
  faults: ['leader crashed immediately after replying to a client'],
  minimum: { operations: 2 * ROUNDS + 1, faults: { 'crash-point': ROUNDS } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    let value = 'x start y';
    let crashes = 0;
    await cluster.soon(clerk.put('k', value));
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await cluster.electedLeader();
      cluster.crashAfter(leader, 'reply', { withinMs: CRASH_WITHIN_MS });
      await cluster.soon(clerk.append('k', `x ${round} y`));
      value += `x ${round} y`;
      if (!leader.isAlive) crashes++;
      await cluster.expectValue(clerk, 'k', value);
      cluster.restart(leader);
    }
    requireMinimum([{ what: 'crashes right after a reply', least: 1, count: crashes }]);
  },
});
