import type { Rule } from '../../contract/contract.ts';
import { balance, everyShardServed, exactlyOnce, membership, minimalTransfer } from '../../contract/shardctrler.ts';
import type { World } from '../../harness/world.ts';
import type { Config } from '../../sdk/shardctrler.ts';
import { goingOn } from '../../testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import {
  configText,
  type Groups,
  gidsOf,
  groupsText,
  leastMoves,
  misplacedShards,
  movedShards,
  shardsPerGroup,
} from './config-rules.ts';

/**
 * @param world present where the run can go on after a shard that is misplaced.
 * @throws PropertyViolated unless the configuration has exactly these groups, and its shards belong to them.
 */
export function expectGroups(config: Config, groups: Groups, world?: World): void {
  if (groupsText(config.groups) !== groupsText(groups)) {
    throw new PropertyViolated(membership, {
      message: `configuration ${config.num} has the wrong groups`,
      expected: groupsText(groups),
      actual: groupsText(config.groups),
      subject: config.num,
    });
  }
  goingOnIn(world, () => expectServed(config));
}

/**
 * Checks a configuration that a join or leave made from the one before.
 *
 * @param wrongNumber the message if its number is not the next one. The default fits a query by number.
 * @throws PropertyViolated when it is not balanced.
 */
export function expectRebalanced(before: Config, after: Config, world?: World, wrongNumber?: string): void {
  if (after.num !== before.num + 1) {
    throw new PropertyViolated(exactlyOnce, {
      message: wrongNumber ?? `a query for the configuration after number ${before.num} returned number ${after.num}`,
      expected: `configuration ${before.num + 1}`,
      actual: configText(after),
      subject: after.num,
    });
  }
  goingOnIn(world, () => expectServed(after));
  expectSpread(after);
  goingOnIn(world, () => expectBalanced(after));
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
    throw new PropertyViolated(balance, {
      message: `configuration ${after.num} is not balanced`,
      expected: 'the groups’ numbers of shards differ by at most one',
      actual: `the shards’ gids are [${after.shards.join(' ')}], and the groups are ${gidsOf(after.groups).join(', ')}`,
      subject: after.num,
    });
  }
}

/** @throws PropertyViolated unless the move of a shard to another group has raised the configuration's number. */
export function expectNewConfig(before: Config, after: Config, { shard, gid }: { shard: number; gid: number }): void {
  if (after.num > before.num) return;
  throw new PropertyViolated(exactlyOnce, {
    message: `moving shard ${shard} from group ${before.shards[shard]} to group ${gid} created no new configuration`,
    expected: `configuration ${before.num + 1}`,
    actual: configText(after),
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
      message: `configuration ${after.num} moves more shards than it has to`,
      expected: `only ${least} of the ${before.shards.length} shards move, now that the groups are ${gidsOf(after.groups).join(', ') || 'none'}`,
      actual: `${moved} moved: the shards’ gids went from [${before.shards.join(' ')}] to [${after.shards.join(' ')}]`,
      subject: after.num,
    });
  }
}

/** @throws PropertyViolated for the given property unless both are the same configuration. */
export function expectSame(property: Rule, config: Config, expected: Config, where: string): void {
  if (configText(config) === configText(expected)) return;
  throw new PropertyViolated(property, {
    message: `a query did not return the expected configuration ${expected.num} ${where}`,
    expected: configText(expected),
    actual: configText(config),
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
  const gids = gidsOf(config.groups);
  throw new PropertyViolated(everyShardServed, {
    message: `configuration ${config.num} assigns shards to groups that are not in it`,
    expected:
      gids.length > 0 ? `every shard at one of the groups ${gids.join(', ')}` : 'no groups, and every shard at gid 0',
    actual: `the shards’ gids are [${config.shards.join(' ')}]; wrongly assigned shards: ${misplaced.join(', ')}`,
    subject: config.num,
  });
}
