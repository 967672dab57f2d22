import { known } from '../../base/assert.ts';
import type { World } from '../../harness/world.ts';
import type { Config } from '../../sdk/shardctrler.ts';
import { type Evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { answerOf, type SeenChange } from '../../testkit/lab-test/observations/config-values.ts';
import {
  about,
  expectGroups,
  expectLeastMoves,
  expectNumber,
  expectRebalanced,
  type Groups,
  gidsOf,
  goingOnIn,
  groupsText,
  movedShards,
} from './config-rules.ts';
import { exactlyOnce, exactPlacement, freshQueries, immutableHistory, membership, queryBeyond } from './contract.ts';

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
type QueryCall = Call & { num: number; config: Config; asked: number; evidence: Evidence[] };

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
    return (config, evidence) => {
      const { num } = config;
      this.#queries.push({ asked, num, config, evidence, called, returned: this.#clock++ });
      if (asked < 0 || num <= asked) return;
      throw new PropertyViolated(immutableHistory, {
        kind: 'wrong-config',
        config: answerOf(config),
        asked,
        demands: [{ num: asked }],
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
      else this.#causeOf(before, after, configs).num = num;
      if (!isRegrouped) continue;
      expectRebalanced(before, after, world);
      goingOnIn(world, () => expectLeastMoves(before, after));
    }
    this.#expectAllDone(configs, unchanged);
    this.#expectInTime(configs);
  }

  #causeOf(before: Config, after: Config, configs: readonly Config[]): ChangeCall {
    const fitting = this.#changes.filter(({ change }) => leadsTo(change, before, after));
    const cause = fitting.find(({ num }) => num === undefined);
    if (cause !== undefined) return cause;
    const repeated = fitting.at(-1);
    if (repeated?.num !== undefined) {
      expectNumbers(configs);
      const change = seen(repeated.change);
      throw new PropertyViolated(exactlyOnce, {
        kind: 'misapplied-change',
        change,
        ...about(after),
        alsoNum: repeated.num,
      });
    }
    const isRegrouped = groupsText(before.groups) !== groupsText(after.groups);
    const open = this.#changes.filter(({ num, change }) => num === undefined && (change.op !== 'move') === isRegrouped);
    throw new PropertyViolated(isRegrouped ? membership : exactPlacement, {
      kind: 'unrequested-change',
      before: answerOf(before),
      ...about(after),
      open: open.slice(0, 3).map(({ change }) => seen(change)),
    });
  }

  /** A move of a shard that is there already may make a configuration that equals the one before. */
  #expectAllDone(configs: readonly Config[], unchanged: readonly Config[]): void {
    const latest = answerOf(known(configs.at(-1), 'latest configuration'));
    const idle = this.#changes.filter(({ num }) => num === undefined);
    for (const call of idle) {
      const { change } = call;
      const meanwhile = configs.slice(this.#latestBefore(call));
      if (change.op === 'move' && meanwhile.some(({ shards }) => shards[change.shard] === change.gid)) continue;
      expectNumbers(configs);
      throw new PropertyViolated(exactlyOnce, {
        kind: 'misapplied-change',
        change: seen(change),
        config: latest,
      });
    }
    const [surplus] = unchanged.slice(idle.length);
    if (surplus === undefined) return;
    expectNumbers(configs);
    throw new PropertyViolated(exactlyOnce, {
      kind: 'wrong-config-count',
      ops: ['join', 'leave', 'move'],
      changes: this.changes,
      fromNum: 0,
      config: latest,
      subject: surplus.num,
    });
  }

  #expectInTime(configs: readonly Config[]): void {
    const latest = configs.length - 1;
    for (const query of this.#queries) {
      const { asked, num, evidence } = query;
      const existing = this.#latestBefore(query);
      const least = asked < 0 ? existing : Math.min(asked, existing);
      if (num >= least && num <= latest) continue;
      const answer = { config: answerOf(query.config), asked };
      const cause = this.#changes.find((call) => call.num === existing && call.returned < query.called);
      throw new PropertyViolated(asked < 0 ? freshQueries : asked > existing ? queryBeyond : immutableHistory, {
        ...(num < least
          ? { kind: 'stale-config', ...answer, leastNum: least, after: cause && seen(cause.change) }
          : { kind: 'wrong-config', ...answer, demands: [{ mostNum: latest }] }),
        evidence,
      });
    }
    for (const call of this.#changes) {
      const existing = this.#latestBefore(call);
      if (call.num === undefined || call.num > existing) continue;
      throw new PropertyViolated(exactlyOnce, {
        kind: 'misapplied-change',
        change: seen(call.change),
        config: answerOf(known(configs[call.num], 'configuration of a change')),
        existingNum: existing,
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

/** A wrong answer to a query by number must not be taken for a change that is lost or repeated. */
function expectNumbers(configs: readonly Config[]): void {
  for (const [num, config] of configs.entries()) expectNumber(config, num);
}

function seen(change: Change): SeenChange {
  return change.op === 'join' ? { op: 'join', gids: gidsOf(change.groups) } : change;
}
