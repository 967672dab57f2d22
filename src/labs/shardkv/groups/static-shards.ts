import { key2shard } from '../../../sdk/shardkv.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { background } from '../../lab-test/background.ts';
import { within } from '../../lab-test/within.ts';
import type { ShardKvCluster } from '../cluster.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';
import { shardProgress, shardsAreSpread } from '../properties.ts';

const KEYS = 10;
/** A get of a shard that is served takes far less. */
const SILENCE_MS = 5_000;
/** The course's test counts answers until none has come for this long. */
const NEXT_ANSWER_MS = 2_000;

export const staticShards = defineShardKvTest({
  name: 'shardkv/static-shards',
  title: 'static shards: with one group down, only the other group’s keys are served',
  property: shardsAreSpread,
  faults: ['one group down'],
  minimum: { operations: 3.5 * KEYS, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    await cluster.join(101);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(20);
    await known.check();

    expectSizes(cluster);
    if (cluster.isOld) await askEachHalf(cluster, known);
    else await askAll(cluster, known);
    await known.check();
  },
  async end(cluster, ending) {
    if (cluster.isOld) return;
    ending.stage('a group is down again, and the gets that wait for it must return when it is back');
    await askEachHalf(cluster, new KnownKeys(cluster, KEYS));
  },
});

/** One group is down. The keys of the other group are there, and nobody else answers for the rest. */
async function askAll(cluster: ShardKvCluster, known: KnownKeys): Promise<void> {
  cluster.group(101).crashAll();
  const answered: string[] = [];
  const waiting = new Map(
    known.keys.map((key) => [
      key,
      background(
        cluster
          .newClerk()
          .get(key)
          .then(() => key),
      ),
    ]),
  );
  for (;;) {
    const key = await within(cluster.world, NEXT_ANSWER_MS, Promise.race(waiting.values()));
    if (key === undefined) break;
    answered.push(key);
    waiting.delete(key);
  }
  cluster.expectLinearizable();
  if (answered.length !== KEYS / 2) {
    cluster.fail(answered.length < KEYS / 2 ? shardProgress : shardsAreSpread, {
      message: `${answered.length} of ${KEYS} gets were answered while one of two groups was down`,
      expected: `new clerks get ${KEYS / 2} answers, each within ${NEXT_ANSWER_MS / 1000} s after the one before`,
      actual: `the keys with an answer: ${answered.toSorted().join(', ') || 'none'}`,
    });
  }
  cluster.group(101).restartAll();
}

/** The same with more patience, and by the configuration. It also waits for the gets of the group that was down. */
async function askEachHalf(cluster: ShardKvCluster, known: KnownKeys): Promise<void> {
  const served = known.in(await cluster.shardsOf(100));
  const waiting = known.in(await cluster.shardsOf(101));
  cluster.group(101).crashAll();
  const gets = waiting.map((key) => ({ key, value: cluster.newClerk().get(key) }));
  await Promise.all(served.map((key) => cluster.soon(cluster.newClerk().get(key))));
  for (const { key, value } of gets) {
    const early = await within(cluster.world, SILENCE_MS / waiting.length, value);
    if (early === undefined) continue;
    cluster.fail(shardsAreSpread, {
      message: `a get of key ${key} was answered while its group was down`,
      expected: `no answer before group 101, which has shard ${key2shard(key)}, is up again`,
      actual: JSON.stringify(early),
    });
  }
  cluster.group(101).restartAll();
  await cluster.soon(Promise.all(gets.map(({ value }) => value)));
}
