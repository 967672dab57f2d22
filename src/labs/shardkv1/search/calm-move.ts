import { known } from '../../../base/assert.ts';
import type { RandomStream } from '../../../base/random.ts';
import { shardDeletion, unaffectedShards } from '../../../contract/sharding.ts';
import { key2shard, type ShardConfig } from '../../../sdk/shardkv1.ts';
import { background } from '../../../testkit/lab-test/background.ts';
import { within } from '../../../testkit/lab-test/within.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import type { ConfigLog } from './config-log.ts';
import type { Controllers } from './controllers.ts';

const PHRASE = 'a value that nobody reads ';
/** A value that nobody reads is in no cache of replies. It is long enough for a snapshot at every limit of the search. */
const UNREAD = PHRASE.repeat(50);
/** The old owner takes snapshots for so many writes. It may delete a shard in the background. */
const FORGETTING = { writes: 20, pauseMs: 100 };
/** A controller has frozen the shard by then. */
const FREEZE_MS = 150;
const SERVED_MS = 10_000;

interface Run {
  cluster: Shardkv1Cluster;
  configs: ConfigLog;
  controllers: Controllers;
  random: RandomStream;
  gids: readonly number[];
}

/** The next configuration, in which one shard is at a group that may be new. */
export function moved(cluster: Shardkv1Cluster, config: ShardConfig, shard: number, gid: number): ShardConfig {
  return {
    num: config.num + 1,
    shards: config.shards.with(shard, gid),
    groups: { ...config.groups, [gid]: cluster.namesOf(gid) },
  };
}

/**
 * Moves one shard when all faults are over, perhaps to a group that is down for a while.
 *
 * @throws PropertyViolated unless the old owner serves its other shards meanwhile, and forgets this one afterwards.
 */
export async function expectCleanMove({ cluster, configs, controllers, random, gids }: Run): Promise<void> {
  const { shards } = configs.latest;
  const from = random.pick(shards.filter((gid, shard) => shards.indexOf(gid) !== shard));
  const to = random.pick(gids.filter((gid) => gid !== from));
  const own = random.shuffle([...shards.keys()].filter((shard) => shards[shard] === from));
  const [leaving, staying] = own.slice(0, 2).map(keyIn) as [string, string];
  const clerk = cluster.clerk();
  await cluster.soon(clerk.put(leaving, UNREAD, 0));
  await cluster.soon(clerk.overwrite(staying, 'first'));
  const next = moved(cluster, configs.latest, key2shard(leaving), to);
  configs.propose(next);
  if (random.chance(0.5)) cluster.group(to).crashAll();
  const isDown = cluster.group(to).running.length === 0;
  let hasReturned = false;
  const change = background(
    controllers
      .change(() => next)
      .then(() => {
        hasReturned = true;
      }),
  );
  if (isDown) {
    await cluster.sleep(FREEZE_MS);
    if ((await within(cluster.world, SERVED_MS, clerk.overwrite(staying, 'second'))) === undefined) {
      cluster.fail(unaffectedShards, cluster.waitingClerk(SERVED_MS, [clerk.node]));
    }
    if (hasReturned) cluster.failUnawaited(to);
    cluster.group(to).restartAll();
  }
  await cluster.changed(change);

  const isKept = () => cluster.group(from).servers.every(({ disk }) => disk.snapshot.includes(UNREAD));
  for (let write = 0; isKept(); write++) {
    if (write === FORGETTING.writes) {
      cluster.failOrWarn(shardDeletion, {
        kind: 'shard-kept',
        gid: from,
        shard: key2shard(leaving),
        num: next.num,
        key: leaving,
        text: PHRASE,
        puts: write,
      });
      break;
    }
    await cluster.soon(clerk.overwrite(staying, `${write}`.padEnd(UNREAD.length, '.')));
    await cluster.sleep(FORGETTING.pauseMs);
  }
  await cluster.soon(clerk.get(leaving));
  cluster.expectLinearizable();
}

function keyIn(shard: number): string {
  const keys = Array.from({ length: 100 }, (_, i) => `key ${i}`);
  return known(
    keys.find((key) => key2shard(key) === shard),
    `key in shard ${shard}`,
  );
}
