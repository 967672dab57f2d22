import { freshReads } from '../../../contract/services.ts';
import { key2shard } from '../../../sdk/shardkv.ts';
import { background, type FinalPhase, TestList, within } from '../../../testkit/verbs.ts';
import type { Gid, ShardKvCluster } from '../../shardkv/cluster.ts';
import { SHARDKV } from '../../shardkv/lab.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

const OLD_OWNER_ROUNDS = 4;
const KEY = '5';
/** Groups take a configuration in this time. Until then the old owner is right to serve the shard. */
const CONFIG_MS = 250;
/** A shard comes in this time. A group that gives up its calls sooner than they are answered has to wait for quick links. */
const ARRIVAL_MS = 2_500;

tests.add(SHARDKV, {
  name: 'shardkv/old-owner',
  title: 'a client with an old configuration gets no stale reads from a shard’s previous owner',
  property: freshReads,
  hint: 'the old owner still answers gets after it has applied the configuration that gives the shard away',
  isExtra: true,
  faults: ['slow links from a shard’s new owner to its old owner'],
  minimum: { operations: 4 * OLD_OWNER_ROUNDS + 1, faults: { 'link-quality': 2 * OLD_OWNER_ROUNDS } },
  async run({ cluster }) {
    /** The old owner hears from the new one this late, whether the shard is pushed or pulled. */
    const LATE_MS = [450, 450] as const;
    const { world } = cluster;
    await cluster.join(100, 101);
    const [writer, reader] = [cluster.newClerk(), cluster.newClerk()];
    await cluster.move(key2shard(KEY), 100);
    await cluster.soon(writer.put(KEY, 'first'));

    for (let round = 0; round < OLD_OWNER_ROUNDS; round++) {
      const [from, to]: [Gid, Gid] = round % 2 === 0 ? [100, 101] : [101, 100];
      const [giver, taker] = [cluster.group(from).servers, cluster.group(to).servers];
      // The reader learns where the shard is, and hears of nothing else until it reads again.
      await cluster.soon(reader.get(KEY));
      cluster.changeLinks({ latencyMs: LATE_MS }, taker, giver);
      await cluster.move(key2shard(KEY), to);
      await cluster.elapse(CONFIG_MS);
      const write = writer.put(KEY, `round ${round}`);
      await within(world, ARRIVAL_MS, write);
      const read = reader.get(KEY);
      await within(world, ARRIVAL_MS, read);
      cluster.changeLinks({ latencyMs: undefined }, taker, giver);
      await cluster.soon(Promise.all([write, read]));
      // This get shows that the write was not lost.
      await cluster.soon(writer.get(KEY));
    }
  },
  end: writeBehindConfig,
});

/** A round trip within the old owner, in each round. A Raft that gives up its calls after 100 ms commits only with the short ones. */
const ROUND_TRIPS_MS = [240, 80, 320, 80, 240];

/**
 * While a slow group commits the configuration that takes a shard away, appends enter its log behind that entry. The new owner is
 * quick, so even one that has to ask for the shard has it before these appends are applied.
 */
async function writeBehindConfig(cluster: ShardKvCluster, phase: FinalPhase): Promise<void> {
  const CLIENTS = 8;
  phase.stage('clients append to a key while its shard leaves a group that commits slowly');
  const clerks = Array.from({ length: CLIENTS }, () => cluster.newClerk());
  // These gets also let each clerk find the owner's leader.
  const readBack = async () => {
    await cluster.soon(Promise.all(clerks.map((clerk) => clerk.get(KEY))));
    cluster.expectLinearizable();
  };
  await readBack();
  for (const [round, tripMs] of ROUND_TRIPS_MS.entries()) {
    const [from, to]: [Gid, Gid] = round % 2 === 0 ? [100, 101] : [101, 100];
    cluster.group(from).changeLinks({ latencyMs: [tripMs / 2, tripMs / 2] });
    await cluster.move(key2shard(KEY), to);
    const appends: Promise<unknown>[] = [];
    for (const [client, clerk] of clerks.entries()) {
      await cluster.elapse((CONFIG_MS + tripMs) / CLIENTS);
      appends.push(background(clerk.append(KEY, `x ${client} ${round} y`)));
    }
    await cluster.elapse(2 * tripMs);
    cluster.group(from).changeLinks({ latencyMs: undefined });
    await cluster.soon(Promise.all(appends));
    await readBack();
  }
}
