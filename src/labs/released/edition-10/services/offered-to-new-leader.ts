import { durableWrites } from '../../../../contract/services.ts';
import { key2shard } from '../../../../sdk/shardkv.ts';
import { background, TestList, within } from '../../../../testkit/verbs.ts';
import { KnownKeys } from '../../../shardkv/known-keys.ts';
import { SHARDKV } from '../../../shardkv/lab.ts';

/** A test that changed in edition 11, as it was before. */
export const tests = new TestList();

const SLOW_MS = [100, 110] as const;
const ELECTION_MS_MAX = 3_000;
const NEW_LEADER_ROUNDS = 2;
const MAX_RAFT_STATE = 2_000;
/** A log that has just been trimmed is shorter. */
const TRIMMED_BYTES = 900;
const FILLERS_MAX = 60;
/** A group takes a configuration in this time, and hands over a shard where it can. */
const HANDOVER_MS = 500;
/** A shard that is pushed comes in this time, and is written to. */
const ARRIVAL_MS = 1_000;

tests.add(SHARDKV, {
  name: 'shardkv/offered-to-new-leader',
  title: 'a shard that is sent again after its new owner restarts does not undo later writes',
  property: durableWrites,
  hint: 'a group checks that a shard is missing when it appends the entry, but not when it applies it: a new leader may append the same shard again',
  maxRaftState: MAX_RAFT_STATE,
  isExtra: true,
  faults: [
    'acknowledgments of a shard transfer lost',
    'the shard’s new owner restarted, with slow links between its servers until it has a leader',
  ],
  minimum: {
    operations: 4 * NEW_LEADER_ROUNDS,
    faults: { cut: 4 * NEW_LEADER_ROUNDS, restart: 3 * NEW_LEADER_ROUNDS, 'link-quality': 2 * NEW_LEADER_ROUNDS },
  },
  async run({ cluster }) {
    const { world } = cluster;
    await cluster.join(100, 101);
    const known = new KnownKeys(cluster, 10);
    const filler = known.in(await cluster.shardsOf(101)).slice(0, 1);
    const [key] = known.in(await cluster.shardsOf(100)) as [string];
    const [giver, taker] = [cluster.group(100), cluster.group(101)];
    await known.put(5);

    for (let round = 0; round < NEW_LEADER_ROUNDS; round++) {
      // The taker's snapshot has the configuration, and not yet the shard.
      const letCome = cluster.cut(giver.servers, taker.servers);
      await cluster.move(key2shard(key), 101);
      await cluster.elapse(HANDOVER_MS);
      const isTrimmed = () => taker.servers.every(({ disk }) => disk.stateSizeBytes < TRIMMED_BYTES);
      await known.put(100, filler);
      for (let i = 0; i < FILLERS_MAX && !isTrimmed(); i++) await known.put(100, filler);

      // The shard comes and is written to, and the giver does not hear of it.
      let letHear = () => {};
      const disturbed = cluster.disturbPassage(
        (from, to) => from === giver && to === taker,
        () => {
          letHear = cluster.cut(taker.servers, giver.servers);
        },
      );
      letCome();
      await disturbed;
      // A group that fetches its shards may be able to do so only after the restart.
      const written = background(known.checkAndAppend([key]));
      await within(world, ARRIVAL_MS, written);

      taker.crashAll();
      taker.changeLinks({ latencyMs: SLOW_MS });
      taker.restartAll();
      letHear();
      await taker.watch.until(() => taker.leader !== undefined, ELECTION_MS_MAX);
      await cluster.elapse(2 * SLOW_MS[1]);
      taker.changeLinks({ latencyMs: undefined });
      await written;
      await known.checkAndAppend([key]);
      await cluster.move(key2shard(key), 100);
      await known.checkAndAppend([key]);
    }
  },
});
