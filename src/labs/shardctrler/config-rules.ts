import type { Rule } from '../../base/contract.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { type Config, SHARDS } from '../../sdk/shardctrler.ts';
import { goingOn } from '../../testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { isWhole } from '../../testkit/lab-test/is-whole.ts';
import { answerOf, keptText, type SeenChange, wholeOf } from '../../testkit/lab-test/observations/config-values.ts';
import {
  balance,
  everyShardServed,
  exactlyOnce,
  freshQueries,
  immutableHistory,
  membership,
  minimalTransfer,
} from './contract.ts';

export type Groups = Config['groups'];

/** The gid of a shard that no group serves. */
const NO_GID = 0;

/** The configuration in a clerk's answer, without any other fields; undefined when the answer is no configuration. */
export function parseConfig(json: string): Config | undefined {
  const value = JSON.parse(json) as Partial<Config> | null;
  if (typeof value !== 'object' || value === null) return undefined;
  const { num, shards, groups } = value;
  if (!isWhole(num) || !Array.isArray(shards) || shards.length !== SHARDS || !shards.every(isWhole)) return undefined;
  return isGroups(groups) ? { num, shards, groups } : undefined;
}

function isGroups(groups: unknown): groups is Groups {
  if (typeof groups !== 'object' || groups === null || Array.isArray(groups)) return false;
  return Object.values(groups).every(
    (names) => Array.isArray(names) && names.every((name) => typeof name === 'string'),
  );
}

export function gidsOf(groups: Groups): number[] {
  return Object.keys(groups).map(Number);
}

/** The same configuration, in which no shard stays at a group that was the last one to leave. */
export function withoutFormerOwners(config: Config): Config {
  return gidsOf(config.groups).length > 0 ? config : { ...config, shards: config.shards.map(() => NO_GID) };
}

/** A text that is equal for equal groups, because JavaScript orders keys that are integers. */
export function groupsText(groups: Groups): string {
  return JSON.stringify(groups);
}

export function configText({ num, shards, groups }: Config): string {
  return `{ num ${num}, shards [${shards.join(' ')}], groups ${groupsText(groups)} }`;
}

/** The shards that belong to no group of the configuration. Without groups every shard must have NO_GID. */
export function misplacedShards({ shards, groups }: Config): number[] {
  const gids = gidsOf(groups);
  const allowed = new Set(gids.length === 0 ? [NO_GID] : gids);
  return shards.flatMap((gid, shard) => (allowed.has(gid) ? [] : [shard]));
}

export function shardsPerGroup({ shards, groups }: Config): number[] {
  return gidsOf(groups).map((gid) => countOf(shards, gid));
}

/** Shards that have another owner than before. */
export function movedShards(before: Config, after: Config): number {
  return after.shards.filter((gid, shard) => gid !== before.shards[shard]).length;
}

/**
 * The least number of shards that must change hands so that the given groups have equal shares, give or take one.
 *
 * A group keeps what it has up to its share; the larger shares go to the groups that have most, which wastes nothing.
 */
export function leastMoves(before: Config, gids: readonly number[]): number {
  if (gids.length === 0) return before.shards.filter((gid) => gid !== NO_GID).length;
  const share = Math.floor(SHARDS / gids.length);
  const larger = SHARDS % gids.length;
  const descending = gids.map((gid) => countOf(before.shards, gid)).sort((a, b) => b - a);
  const kept = descending.map((count, rank) => Math.min(count, rank < larger ? share + 1 : share));
  return SHARDS - kept.reduce((sum, count) => sum + count, 0);
}

function countOf(shards: readonly number[], gid: number): number {
  return shards.filter((owner) => owner === gid).length;
}

/**
 * @param world present where the run can go on after a shard that is misplaced.
 * @throws PropertyViolated unless the configuration has exactly these groups, and its shards belong to them.
 */
export function expectGroups(config: Config, groups: Groups, world?: World): void {
  if (groupsText(config.groups) !== groupsText(groups)) {
    throw new PropertyViolated(membership, {
      kind: 'wrong-config',
      ...about(config),
      demands: [{ groups: keptText(groupsText(groups)) }],
    });
  }
  goingOnIn(world, () => expectServed(config));
}

/**
 * Checks a configuration that a join or leave made from the one before, and that a query has asked for by its number.
 *
 * @throws PropertyViolated when it is not balanced.
 */
export function expectRebalanced(before: Config, after: Config, world?: World): void {
  expectNumber(after, before.num + 1);
  goingOnIn(world, () => expectServed(after));
  expectSpread(after);
  goingOnIn(world, () => expectBalanced(after));
}

/** @throws PropertyViolated unless the answer to a query for an existing configuration has that number. */
export function expectNumber(config: Config, asked: number): void {
  if (config.num === asked) return;
  throw new PropertyViolated(immutableHistory, { kind: 'wrong-config', ...about(config), demands: [{ num: asked }] });
}

/** @throws PropertyViolated if the latest configuration is older than the answer to an earlier query. */
export function expectFresh(before: Config, latest: Config): void {
  if (latest.num >= before.num) return;
  throw new PropertyViolated(freshQueries, { kind: 'stale-config', ...about(latest), asked: -1, leastNum: before.num });
}

/** @throws PropertyViolated unless each of so many joins and leaves has made one configuration. */
export function expectCounted(before: Config, latest: Config, changes: number, subject?: number): void {
  if (latest.num === before.num + changes) return;
  expectFresh(before, latest);
  throw new PropertyViolated(exactlyOnce, {
    kind: 'wrong-config-count',
    ops: ['join', 'leave'],
    changes,
    fromNum: before.num,
    config: answerOf(latest),
    ...(subject !== undefined && { subject }),
  });
}

/**
 * An uneven share harms no client. But a controller that leaves all shards with one group lacks what the part is about, unless it
 * only mishandles the special case of more groups than shards.
 */
export function expectSpread(config: Config): void {
  const isOrdinary = gidsOf(config.groups).length <= config.shards.length;
  if (isOrdinary && new Set(config.shards).size === 1) expectBalanced(config);
}

export function expectBalanced(after: Config): void {
  const counts = shardsPerGroup(after);
  if (counts.length > 0 && Math.max(...counts) - Math.min(...counts) > 1) {
    throw new PropertyViolated(balance, { kind: 'unbalanced-config', ...about(after) });
  }
}

/** @throws PropertyViolated unless the move of a shard to another group has raised the configuration's number. */
export function expectNewConfig(before: Config, after: Config): void {
  if (after.num > before.num) return;
  expectFresh(before, after);
  throw new PropertyViolated(exactlyOnce, {
    kind: 'wrong-config-count',
    ops: ['move'],
    changes: 1,
    fromNum: before.num,
    config: answerOf(after),
    subject: before.num + 1,
  });
}

/** @throws PropertyViolated when a join or leave moved a shard needlessly. */
export function expectLeastMoves(before: Config, after: Config): void {
  const least = leastMoves(before, gidsOf(after.groups));
  const moved = movedShards(before, after);
  // Fewer moves leave the groups unbalanced, which breaks another rule.
  if (moved > least) {
    throw new PropertyViolated(minimalTransfer, {
      kind: 'needless-moves',
      before: answerOf(before),
      ...about(after),
      moved,
      most: least,
    });
  }
}

/** The argument of a query, a change that has returned before it, and a server that is down. */
export interface Circumstances {
  asked?: number;
  after?: SeenChange;
  down?: SimNode | undefined;
}

/** @throws PropertyViolated for the given property unless both are the same configuration. */
export function expectSame(property: Rule, config: Config, expected: Config, { down, ...query }: Circumstances): void {
  if (configText(config) === configText(expected)) return;
  throw new PropertyViolated(property, {
    kind: 'wrong-config',
    config: answerOf(config),
    demands: [wholeOf(expected)],
    down: down?.spec.name,
    ...query,
    subject: expected.num,
  });
}

/** Without a world, every violation is thrown. */
export function goingOnIn(world: World | undefined, check: () => void): void {
  if (world === undefined) check();
  else goingOn(world, check);
}

function expectServed(config: Config): void {
  const misplaced = misplacedShards(config);
  if (misplaced.length === 0) return;
  throw new PropertyViolated(everyShardServed, { kind: 'misplaced-shards', ...about(config), misplaced });
}

/** The fields of a failure that is about one configuration. */
export function about(config: Config): { config: ReturnType<typeof answerOf>; subject: number } {
  return { config: answerOf(config), subject: config.num };
}
