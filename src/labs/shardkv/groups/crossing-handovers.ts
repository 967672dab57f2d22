import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';
import { shardProgress } from '../properties.ts';

const KEYS = 10;
const ROUNDS = 4;
/** A group takes a configuration in this time, and hands over a shard where it can. */
const HANDOVER_MS = 400;

export const crossingHandovers = defineShardKvTest({
  name: 'shardkv/crossing-handovers',
  title: 'two groups that exchange shards recover from lost replies',
  property: shardProgress,
  hint: 'two groups wait for each other, because neither answers while it waits for a shard; a lost request is not retried; a duplicate is not acknowledged again',
  isExtra: true,
  faults: ['messages between two groups lost in one direction, while a shard goes each way'],
  minimum: { operations: (2 * ROUNDS + 1) * KEYS, faults: { cut: 2 * ROUNDS } },
  async run({ cluster }) {
    await cluster.join(100, 101);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(5);
    const [first, second] = [[...(await cluster.shardsOf(100))], [...(await cluster.shardsOf(101))]];

    for (let round = 0; round < ROUNDS; round++) {
      const [giver, taker] = round % 2 === 0 ? ([100, 101] as const) : ([101, 100] as const);
      const [given, returned] = round % 2 === 0 ? [first[round]!, second[round]!] : [second[round]!, first[round]!];
      // A group that pushes shards does not hear that one has arrived; one that pulls them asks in vain. Each direction
      // is lost in half of the rounds.
      const [from, to] = round < ROUNDS / 2 ? [taker, giver] : [giver, taker];
      const letHear = cluster.cut(cluster.group(from).servers, cluster.group(to).servers);
      await cluster.move(given, taker);
      await cluster.elapse(HANDOVER_MS);
      await cluster.move(returned, giver);
      await cluster.elapse(HANDOVER_MS);
      letHear();
      await known.checkAndAppend();
    }
  },
});
