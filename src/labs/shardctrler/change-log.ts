import { known } from '../../base/assert.ts';
import {
  exactlyOnce,
  exactPlacement,
  freshQueries,
  immutableHistory,
  membership,
  queryBeyond,
} from '../../contract/shardctrler.ts';
import type { World } from '../../harness/world.ts';
import type { Config } from '../../sdk/shardctrler.ts';
import type { Evidence } from '../../testkit/lab-test/evidence.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { expectGroups, expectLeastMoves, expectRebalanced, goingOnIn } from './config-checks.ts';
import { configText, type Groups, gidsOf, groupsText, movedShards } from './config-rules.ts';

export type Change =
  | { op: 'join'; groups: Groups }
  | { op: 'leave'; gids: readonly number[] }
  | { op: 'move'; shard: number; gid: number };

/** Calls and returns have numbers in the order in which they took place. */
interface Call {
  called: number;
  returned: number;
  /** The configuration that the call made or found. A move of a shard that is there already may have none. */
  num?: number;
}

type ChangeCall = Call & { change: Change };
type QueryCall = Call & { num: number; asked: number; evidence: Evidence[] };

/**
 * The concurrent calls of a controller's clerks. The numbered configurations show the order in which the changes took
 * effect, so no search for an order is needed. For that, a group is changed by one client at a time, no two joins name
 * the same servers, and no two moves are equal.
 */
export class ChangeLog {
  #clock = 0;
  readonly #changes: ChangeCall[] = [];
  readonly #queries: QueryCall[] = [];

  get changes(): number {
    return this.#changes.length;
  }

  get completed(): number {
    return this.#queries.length + this.#changes.filter(({ returned }) => Number.isFinite(returned)).length;
  }

  /** @returns what to call when the change returns. */
  onChange(change: Change): () => void {
    const call = { change, called: this.#clock++, returned: Number.POSITIVE_INFINITY };
    this.#changes.push(call);
    return () => {
      call.returned = this.#clock++;
    };
  }

  /** @returns what to call with the answer. */
  onQuery(asked: number): (config: Config, evidence: Evidence[]) => void {
    const called = this.#clock++;
    return ({ num }, evidence) => {
      this.#queries.push({ asked, num, evidence, called, returned: this.#clock++ });
      if (asked < 0 || num <= asked) return;
      throw new PropertyViolated(immutableHistory, {
        message: 'a query returned a later configuration than it asked for',
        expected: `configuration ${asked}`,
        actual: `configuration ${num}`,
        evidence,
      });
    };
  }

  /**
   * @param configs all configurations by number, read after all changes have returned.
   * @throws PropertyViolated unless each change made one configuration by the rules, between its call and its return.
   */
  check(configs: readonly Config[], world?: World): void {
    expectGroups(known(configs[0], 'first configuration'), {});
    for (const call of this.#changes) delete call.num;
    const unchanged: Config[] = [];
    for (const [num, after] of configs.entries()) {
      const before = configs[num - 1];
      if (before === undefined) continue;
      const isRegrouped = groupsText(before.groups) !== groupsText(after.groups);
      if (!isRegrouped && movedShards(before, after) === 0) unchanged.push(after);
      else this.#causeOf(before, after).num = num;
      if (!isRegrouped) continue;
      expectRebalanced(before, after, world);
      goingOnIn(world, () => expectLeastMoves(before, after));
    }
    this.#expectAllDone(configs, unchanged);
    this.#expectInTime(configs.length - 1);
  }

  #causeOf(before: Config, after: Config): ChangeCall {
    const fitting = this.#changes.filter(({ change }) => leadsTo(change, before, after));
    const cause = fitting.find(({ num }) => num === undefined);
    if (cause !== undefined) return cause;
    const repeated = fitting.at(-1);
    if (repeated !== undefined) {
      throw new PropertyViolated(exactlyOnce, {
        message: `${describe(repeated.change)} took effect twice`,
        expected: `only configuration ${repeated.num} comes from it`,
        actual: `configuration ${after.num} does, too: ${configText(after)}`,
        subject: after.num,
      });
    }
    const isRegrouped = groupsText(before.groups) !== groupsText(after.groups);
    const open = this.#changes.filter(({ num, change }) => num === undefined && (change.op !== 'move') === isRegrouped);
    const next = open.slice(0, 3).map(({ change }) => describe(change));
    throw new PropertyViolated(isRegrouped ? membership : exactPlacement, {
      message: `no requested join, leave or move turns configuration ${before.num} into configuration ${after.num}`,
      expected: `${configText(before)}${next.length === 0 ? ' stays' : `, changed by ${next.join(' or ')}`}`,
      actual: configText(after),
      subject: after.num,
    });
  }

  /** A move of a shard that is there already may make a configuration that equals the one before. */
  #expectAllDone(configs: readonly Config[], unchanged: readonly Config[]): void {
    const idle = this.#changes.filter(({ num }) => num === undefined);
    for (const call of idle) {
      const { change } = call;
      const meanwhile = configs.slice(this.#latestBefore(call));
      if (change.op === 'move' && meanwhile.some(({ shards }) => shards[change.shard] === change.gid)) continue;
      throw new PropertyViolated(exactlyOnce, {
        message: `${describe(change)} returned, but had no effect`,
        expected: 'a configuration with this change',
        actual: `none up to the latest one, ${configText(known(configs.at(-1), 'latest configuration'))}`,
      });
    }
    const [surplus] = unchanged.slice(idle.length);
    if (surplus === undefined) return;
    throw new PropertyViolated(exactlyOnce, {
      message: `${this.changes} joins, leaves and moves created ${configs.length - 1} configurations`,
      expected: 'one configuration for each of them',
      actual: `configuration ${surplus.num} equals the one before: ${configText(surplus)}`,
      subject: surplus.num,
    });
  }

  #expectInTime(latest: number): void {
    for (const query of this.#queries) {
      const { asked, num, evidence } = query;
      const existing = this.#latestBefore(query);
      const least = asked < 0 ? existing : Math.min(asked, existing);
      if (num >= least && num <= latest) continue;
      throw new PropertyViolated(asked < 0 ? freshQueries : asked > existing ? queryBeyond : immutableHistory, {
        message: `query(${asked}) returned ${num < least ? 'a stale configuration' : 'a configuration that was lost later'}`,
        expected:
          num < least
            ? `configuration ${least}${asked === least ? '' : ' or a later one'}, which existed before the call`
            : `at most configuration ${latest}, which is the latest one at the end`,
        actual: `configuration ${num}`,
        evidence,
      });
    }
    for (const call of this.#changes) {
      const existing = this.#latestBefore(call);
      if (call.num === undefined || call.num > existing) continue;
      throw new PropertyViolated(exactlyOnce, {
        message: `${describe(call.change)} took effect before an operation that preceded it`,
        expected: `it comes after configuration ${existing}, whose call had returned before`,
        actual: `it is in configuration ${call.num}`,
      });
    }
  }

  /** The latest configuration that a call had made or found, and returned from, before this call. */
  #latestBefore({ called }: Call): number {
    const earlier = [...this.#changes, ...this.#queries].filter(({ returned }) => returned < called);
    return Math.max(0, ...earlier.map(({ num = 0 }) => num));
  }
}

function leadsTo(change: Change, before: Config, after: Config): boolean {
  const hasGroups = (groups: Groups) => groupsText(groups) === groupsText(after.groups);
  if (change.op === 'move') {
    return hasGroups(before.groups) && `${before.shards.with(change.shard, change.gid)}` === `${after.shards}`;
  }
  if (hasGroups(before.groups)) return false;
  if (change.op === 'join') return hasGroups({ ...before.groups, ...change.groups });
  const staying = Object.entries(before.groups).filter(([gid]) => !change.gids.includes(Number(gid)));
  return change.gids.every((gid) => gid in before.groups) && hasGroups(Object.fromEntries(staying));
}

function describe(change: Change): string {
  if (change.op === 'move') return `the move of shard ${change.shard} to group ${change.gid}`;
  const gids = change.op === 'join' ? gidsOf(change.groups) : change.gids;
  return `the ${change.op} of ${gids.length === 1 ? 'group' : 'groups'} ${gids.join(', ')}`;
}
