import { durableWrites } from '../../key-value/properties.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';

const KEYS = 10;
const RESTARTED = [101, 100] as const;
/** One way within the group that has restarted: its new leader needs two of them to commit anything. */
const SLOW_MS = [100, 110] as const;
const ELECTION_MS_MAX = 3_000;

export const configAgain = defineShardKvTest({
  name: 'shardkv/config-again',
  title: 'a new leader that is still replaying its log does not revert to an old configuration',
  property: durableWrites,
  hint: 'a configuration’s number is checked when its entry is appended, but not when it is applied: a new leader may append the same configuration again',
  isExtra: true,
  faults: ['a group restarted, with slow links between its servers until it has a leader'],
  minimum: {
    operations: (2 * RESTARTED.length + 1) * KEYS,
    faults: { restart: 3 * RESTARTED.length, 'link-quality': 2 * RESTARTED.length },
  },
  async run({ cluster }) {
    await cluster.join(100);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(5);
    await cluster.join(101);
    await cluster.join(102);
    await known.checkAndAppend();

    for (const gid of RESTARTED) {
      const group = cluster.group(gid);
      group.crashAll();
      group.changeLinks({ latencyMs: SLOW_MS });
      group.restartAll();
      await group.watch.until(() => group.leader !== undefined, ELECTION_MS_MAX);
      await cluster.elapse(4 * SLOW_MS[1]);
      group.changeLinks({ latencyMs: undefined });
      await known.checkAndAppend();
    }
  },
});
