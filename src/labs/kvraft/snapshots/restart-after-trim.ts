import { durableWrites } from '../../key-value/properties.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { fillLog } from '../unanswered-append.ts';

const KEYS = 5;

export const restartAfterTrim = defineKvTest({
  name: 'kvraft/snapshots/restart-after-trim',
  title: 'data trimmed from every log survives a restart',
  property: durableWrites,
  servers: 3,
  maxRaftState: 1000,
  isExtra: true,
  faults: ['all servers restarted twice, after they have trimmed their logs'],
  minimum: { operations: 3 * KEYS, faults: { restart: 6 } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    const keys = Array.from({ length: KEYS }, (_, i) => `key ${i}`);
    for (const key of keys) await cluster.soon(clerk.put(key, `x ${key} y`));
    await fillLog(cluster, clerk);
    expectSizes(cluster);

    // The servers restart from snapshots that they took, and then again with nothing done since.
    for (let restart = 0; restart < 2; restart++) {
      cluster.restartAll();
      for (const key of keys) await cluster.expectValue(clerk, key, `x ${key} y`);
    }
  },
});
