import { type Config, SHARDS } from '../../../sdk/shardctrler.ts';
import { goingOn } from '../../../testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { answerOf } from '../../../testkit/lab-test/observations/config-values.ts';
import { about, movedShards } from '../config-rules.ts';
import { minimalTransfer } from '../contract.ts';
import type { Tester } from './tester.ts';

/** The largest share of one of three groups. */
const MOVES_MAX = Math.floor(SHARDS / 3) + 1;

/** The course's `TestMinimalAgain`, of 2024. */
export async function testMinimalAgain(tester: Tester): Promise<void> {
  await tester.join({ 1: ['x', 'y', 'z'] });
  await tester.join({ 2: ['a', 'b', 'c'] });
  const first = await tester.query();
  await tester.join({ 3: ['d', 'e', 'f'] });
  const second = await tester.query();
  goingOn(tester.cluster.world, () => expectOnlyMovesOf(3, first, second));
  await tester.leave([1]);
  const third = await tester.query();
  goingOn(tester.cluster.world, () => expectOnlyMovesOf(1, second, third));
}

function expectOnlyMovesOf(gid: number, before: Config, after: Config): void {
  const staysOrIsOwn = (owner: number, shard: number) =>
    [owner, gid].includes(before.shards[shard] ?? 0) || owner === gid;
  const moved = movedShards(before, after);
  if (moved <= MOVES_MAX && after.shards.every(staysOrIsOwn)) return;
  throw new PropertyViolated(minimalTransfer, {
    kind: 'needless-moves',
    before: answerOf(before),
    ...about(after),
    moved,
    most: MOVES_MAX,
    gid,
  });
}
