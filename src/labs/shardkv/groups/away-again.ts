import { key2shard } from '../../../sdk/shardkv.ts';
import { GIDS } from '../cluster.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';
import { shardProgress } from '../properties.ts';

const ROUNDS = 2;
/** A group takes a configuration in this time, and hands over a shard where it can. */
const HANDOVER_MS = 700;

export const awayAgain = defineShardKvTest({
  name: 'shardkv/away-again',
  title: 'a shard is not deleted by a late acknowledgment of its earlier migration',
  property: shardProgress,
  hint: 'a late acknowledgment of one migration deletes the data of a later one, because its configuration number is not checked',
  isExtra: true,
  faults: [
    'messages between two groups lost, one direction after the other',
    'the group that a shard is migrating to is down',
  ],
  minimum: { operations: 2 * ROUNDS, faults: { cut: 4 * ROUNDS, crash: 3 * ROUNDS, restart: 3 * ROUNDS } },
  async run({ cluster }) {
    await cluster.join(...GIDS);
    const known = new KnownKeys(cluster, 1);
    const shard = key2shard(known.keys[0]!);
    const [first, second, third] = [cluster.group(100), cluster.group(101), cluster.group(102)];

    for (let round = 0; round < ROUNDS; round++) {
      await cluster.move(shard, 100);
      await known.put(5);

      // The second group takes the shard in, and the first one does not hear of it.
      let letHear = () => {};
      const disturbed = cluster.disturbPassage(
        (from, to) => from === first && to === second,
        () => {
          letHear = cluster.cut(second.servers, first.servers);
        },
      );
      await cluster.move(shard, 101);
      await disturbed;
      await cluster.elapse(HANDOVER_MS);

      // The shard comes back, and the first group cannot ask about the first departure.
      const letAsk = cluster.cut(first.servers, second.servers);
      letHear();
      await cluster.move(shard, 100);
      await cluster.elapse(HANDOVER_MS);

      // Now it leaves for a group that is down. Only the first group has the data when the old confirmation comes.
      third.crashAll();
      await cluster.move(shard, 102);
      await cluster.elapse(HANDOVER_MS);
      letAsk();
      await cluster.elapse(HANDOVER_MS);
      third.restartAll();
      await known.check();
    }
  },
});
