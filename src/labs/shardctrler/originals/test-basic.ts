import { SHARDS } from '../../../sdk/shardctrler.ts';
import { expectNewConfig, expectSame } from '../config-rules.ts';
import { exactPlacement, immutableHistory } from '../contract.ts';
import type { Tester } from './tester.ts';

/** Five groups that join when there are ten already, so that no shard needs to move. */
export const LATE_GIDS = [11, 12, 13, 14, 15];

async function leaveJoin(tester: Tester): Promise<void> {
  const keep = async () => tester.kept.push(await tester.query());
  await keep();
  await tester.check();
  await tester.join({ 1: ['x', 'y', 'z'] });
  await tester.check();
  await keep();
  await tester.join({ 2: ['a', 'b', 'c'] });
  await tester.check();
  await keep();
  await tester.checkServers();
  // The original leaves a gap in its list here, and so expects Go's zero value as configuration 0.
  tester.kept.push({ num: 0, shards: Array(SHARDS).fill(0), groups: {} });
  await tester.leave([1]);
  await tester.check();
  await keep();
  await tester.leave([2]);
  await keep();
}

async function history(tester: Tester): Promise<void> {
  const { cluster, kept } = tester;
  for (const server of cluster.servers) {
    cluster.crash(server);
    for (const config of kept) {
      await tester.checkSame(immutableHistory, config.num, config, server);
    }
    cluster.restart(server);
  }
}

async function moves(tester: Tester): Promise<void> {
  await tester.join({ 503: ['3a', '3b', '3c'] });
  await tester.join({ 504: ['4a', '4b', '4c'] });
  const shards = Array.from({ length: SHARDS }, (_, shard) => (shard < SHARDS / 2 ? 503 : 504));
  for (const [shard, gid] of shards.entries()) {
    const before = await tester.query();
    await tester.clerk.move(shard, gid);
    if (before.shards[shard] === gid) continue;
    const after = await tester.query();
    if (tester.isJudged) expectNewConfig(before, after);
  }
  const last = await tester.query();
  if (tester.isJudged) expectSame(exactPlacement, last, { ...last, shards }, { asked: -1 });
  await tester.leave([503]);
  await tester.leave([504]);
}

async function concurrent(tester: Tester): Promise<void> {
  await tester.concurrently(async (clerk, i) => {
    const gid = 100 + 10 * i;
    await tester.join({ [gid + 1000]: [`s${gid}a`] }, clerk);
    await tester.join({ [gid]: [`s${gid}b`] }, clerk);
    await tester.leave([gid + 1000], clerk);
  });
  await tester.check();
}

// The originals of the last two sections compare the shards of groups 1 to 10, which do not exist by then.
async function lateJoins(tester: Tester): Promise<void> {
  await tester.query();
  for (const gid of LATE_GIDS) await tester.join({ [gid]: [`${gid}a`, `${gid}b`, `${gid}b`] });
  await tester.query();
}

async function lateLeaves(tester: Tester): Promise<void> {
  for (const gid of LATE_GIDS) await tester.leave([gid]);
  await tester.query();
}

/** The sections of the course's `TestBasic`, in order. */
export const TEST_BASIC = { leaveJoin, history, moves, concurrent, lateJoins, lateLeaves };
