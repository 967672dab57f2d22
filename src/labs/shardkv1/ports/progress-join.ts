import { key2shard, type ShardConfig } from '../../../sdk/shardkv1.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { within } from '../../lab-test/within.ts';
import { unaffectedShards } from '../../shardkv/properties.ts';
import type { KnownValues } from '../cluster.ts';
import { nextConfig } from '../configs.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { expectUndelayedGets, progressJoin } from '../groups/progress-join.ts';
import { KEYS, ShardTester, spreadValues } from './shard-tester.ts';

const JOINING = 4;
const GETS_MS = 4_000;
const GETS_MIN = 100;
/** A join and a leave take at least 0.4 s, and go on while the gets do. */
const ROUNDS_MAX = (2 * GETS_MS) / 400 + 1;

export const progressJoinPort = definePort(defineShardkv1Test, progressJoin, {
  groups: 1 + JOINING + ROUNDS_MAX,
  minimum: { operations: KEYS + GETS_MIN },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    await tester.joinNew(controller, JOINING);
    const staying = stayingValues(tester.values, await tester.wait(controller.query()));
    let isOver = false;
    const change = async () => {
      while (!isOver) {
        const gid = tester.newGid();
        await tester.join(controller, gid);
        await tester.leave(controller, gid);
      }
    };
    const read = async () => {
      await expectEnoughGets(tester, staying);
      isOver = true;
    };
    await Promise.all([change(), read()]);
  },
  async end(cluster, ending) {
    ending.stage(
      'two groups remain, a third one joins and leaves without a pause, and gets must be half as fast as before',
    );
    const gid = cluster.addGroup(-1);
    const controller = cluster.newController();
    const leaving = [...cluster.groups.keys()].slice(2, -1);
    const config = await cluster.changed(controller.leave(...leaving));
    for (const each of leaving) cluster.exit(each);
    await expectUndelayedGets(cluster, { controller, values: spreadValues(), config, gid });
  },
});

/** The keys whose shards stay when one more group leaves again, at the groups that get its shards. */
function stayingValues(values: KnownValues, config: ShardConfig): KnownValues {
  const joined = nextConfig(config, { ...config.groups, [2 + JOINING]: [] });
  const { shards } = nextConfig(joined, config.groups);
  const stays = (shard: number) => shards[shard] === joined.shards[shard];
  const takers = new Set<number | undefined>(shards.filter((_, shard) => !stays(shard)));
  return new Map([...values].filter(([key]) => stays(key2shard(key)) && takers.has(shards[key2shard(key)])));
}

async function expectEnoughGets(tester: ShardTester, values: KnownValues): Promise<void> {
  const { cluster } = tester;
  const { world } = cluster;
  const endMs = world.nowMs + GETS_MS;
  const read = async () => {
    let gets = 0;
    for (; world.nowMs < endMs; gets += values.size) {
      const startMs = world.nowMs;
      await tester.expectValues(values);
      // A clerk that answers from its memory would keep the clock from advancing.
      if (world.nowMs === startMs) await cluster.elapse(100);
    }
    return gets;
  };
  const gets = await within(world, 2 * GETS_MS, read());
  if (gets !== undefined && gets >= GETS_MIN) return;
  cluster.fail(unaffectedShards, {
    message: 'gets for unaffected shards take too long while other shards are migrating',
    expected: `at least ${GETS_MIN} gets in ${GETS_MS / 1_000} s`,
    actual: gets === undefined ? `they have not finished after ${(2 * GETS_MS) / 1_000} s` : `${gets} gets`,
  });
}
