import { situation } from '../../testkit/fault-points/situation.ts';
import type { ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import type { Admin } from './admin.ts';
import { expectGroups, type Groups } from './config-rules.ts';
import { immutableHistory, minimalTransfer } from './contract.ts';
import { SHARDCTRLER } from './lab.ts';

/** Lets groups join and leave while moves have left the shards unbalanced. */
export async function regroupAfterMoves(admin: Admin): Promise<void> {
  await admin.join({ 1: ['1a'], 2: ['2a'] });
  await giveTo(1, 4);
  await admin.join({ 3: ['3a'] });
  await giveTo(2, 3);
  await admin.leave(1);
  await giveTo(3, 2);
  await admin.join({ 4: ['4a'], 5: ['5a'] });

  async function giveTo(gid: number, count: number): Promise<void> {
    const others = [...admin.latest.shards.keys()].filter((shard) => admin.latest.shards[shard] !== gid);
    for (const shard of others.slice(0, count)) await admin.move(shard, gid);
  }
}

const COUNTING_MOVES = { property: minimalTransfer, countsMoves: true };

const oneByOne = situation(SHARDCTRLER, {
  ...COUNTING_MOVES,
  what: 'seven groups join and leave, one at a time',
  async run({ cluster, admin }) {
    const gids = [1, 2, 3, 4, 5, 6, 7];
    // With so few groups every join must move shards: 5, 3, 2, 2, 1 and 1 of them.
    for (const gid of gids) await admin.join({ [gid]: [`${gid}a`, `${gid}b`, `${gid}c`] });
    for (const gid of cluster.random.shuffle(gids)) await admin.leave(gid);
  },
});

const severalAtOnce = situation(SHARDCTRLER, {
  ...COUNTING_MOVES,
  what: 'eight groups join and leave, several at a time',
  async run({ cluster, admin }) {
    await admin.join({ 11: ['11a', '11b'], 12: ['12a', '12b'] });
    // From 5 and 5 shards to 2 each for five groups: six move. Then to one each for three of them: three more.
    await admin.join({ 13: ['13a', '13b'], 14: ['14a', '14b'], 15: ['15a', '15b'] });
    // Lower numbers than before: the two that have two shards need not be the first ones.
    await admin.join({ 1: ['1a', '1b'], 2: ['2a', '2b'], 3: ['3a', '3b'] });
    const gids = cluster.random.shuffle([1, 2, 3, 11, 12, 13, 14, 15]);
    for (const count of [2, 4, 2]) await admin.leave(...gids.splice(0, count));
  },
});

const afterMoves = situation(SHARDCTRLER, {
  ...COUNTING_MOVES,
  what: 'groups join and leave after manual moves',
  run: ({ admin }) => regroupAfterMoves(admin),
});

const CHANGES = [70, 200] as const;
/** Numbers as people choose them: their order as texts is another one. */
const GIDS = [3, 9, 10, 42, 100, 1_001, 65_536, 2_000_000_000];

export const longHistory: ShortRuns = situation(SHARDCTRLER, {
  what: 'groups join and leave dozens of times, and all servers restart',
  property: immutableHistory,
  async run({ cluster, admin, phase }) {
    const groups: Groups = { ...(await admin.join({ 1: ['1a'], 2: ['2a'], 3: ['3a'] })).groups };
    const changes = phase.draw('operations', CHANGES);
    const clerk = cluster.clerk();
    for (let change = 0; change < changes; change++) {
      const gid = cluster.random.pick(GIDS);
      if (gid in groups) {
        delete groups[gid];
        await clerk.leave([gid]);
      } else {
        groups[gid] = [`db-${change}.example:80`, `[::1]:${change}`].slice(0, cluster.random.int(1, 2));
        await clerk.join({ [gid]: groups[gid] });
      }
    }
    cluster.restartAll();
    for (const { num, groups: then } of admin.history) expectGroups(await clerk.query(num), then, clerk.world);
    await admin.review(changes, groups);
  },
});

export const SITUATIONS: readonly ShortRuns[] = [oneByOne, severalAtOnce, afterMoves, longHistory];
