// What a shard controller answers to queries.

import type { Config } from '../../../sdk/shardctrler.ts';
import { UNFINISHED_CHANGE } from '../../contract/sharding.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import {
  answersOf,
  answersWith,
  callsOfChange,
  changeBetween,
  type Demand,
  keyOf,
  type SeenChange,
  type SeenConfig,
  showBeside,
  showChange,
  showConfig,
  wholeOf,
} from './config-values.ts';
import { kind, kindUnless, type NodeName } from './kind.ts';
import { callsOf, endedCalls, idsOf, isCut, ROUNDING_MS } from './queries.ts';

/** A configuration that the record has cut may be any one. */
const configKind = kindUnless((run) => endedCalls(run, 'query').some(({ result }) => isCut(result)));

function showQuery(asked: number | undefined): string {
  return asked === undefined ? 'a query' : `query(${asked})`;
}

function hasNumber({ num }: SeenConfig, demand: Demand): boolean {
  return num === (demand.num ?? num) && num >= (demand.leastNum ?? num) && num <= (demand.mostNum ?? num);
}

/** Texts that are cut may differ behind the cut. */
function has(config: SeenConfig, demand: Demand, field: 'gids' | 'groups' | 'shards'): boolean {
  return demand[field] === undefined || (demand[field] === config[field] && !demand[field].endsWith('…'));
}

function meets(config: Config, demand: Demand): boolean {
  const { member } = demand;
  const whole = wholeOf(config);
  return (
    hasNumber(whole, demand) &&
    (['gids', 'groups', 'shards'] as const).every((field) => has(whole, demand, field)) &&
    (member === undefined || config.shards.includes(member.gid) === member.hasShards)
  );
}

function hasReturned(change: SeenChange, run: RecordedRun, beforeEvent: number): boolean {
  return callsOfChange(change, run).some(({ returned }) => returned !== undefined && returned.event < beforeEvent);
}

/** The number of each configuration that differs from the one before by a single change, and that change. */
function effectsIn(run: RecordedRun): Map<number, SeenChange> {
  const configs = new Map(answersOf(run).map(({ config }) => [config.num, config]));
  return new Map(
    [...configs].flatMap(([num, config]) => {
      const before = configs.get(num - 1);
      const change = before && changeBetween(before, config);
      return change ? [[num, change] as const] : [];
    }),
  );
}

/** A repeated join adds only those of its groups that have left since. */
function isEffect(effect: SeenChange | undefined, change: SeenChange): boolean {
  if (effect?.op === 'join' && change.op === 'join') return effect.gids.every((gid) => change.gids.includes(gid));
  return effect !== undefined && keyOf(effect) === keyOf(change);
}

type Queried = {
  config: SeenConfig;
  /** The argument of the query, if it has one and the check knows it. */
  asked?: number | undefined;
  /** A change that had returned when the query was called. */
  after?: SeenChange | undefined;
};

export const CONFIGURATIONS = {
  /** `demands`: any of them would be right. `down`: a server that was down when the query returned. */
  'wrong-config': configKind<Queried & { demands: readonly Demand[]; down?: NodeName | undefined }>({
    words: ({ config, asked, after, demands, down }) => {
      const numbered = demands.filter((demand) => hasNumber(config, demand));
      const hasGroups = numbered.some((demand) => has(config, demand, 'gids') && has(config, demand, 'groups'));
      const fault =
        numbered.length === 0
          ? `${showQuery(asked)} returned a configuration with the wrong number`
          : `configuration ${config.num} has the wrong ${hasGroups ? 'assignment of shards' : 'groups'}`;
      return {
        message: `${fault}${after ? ` after ${showChange(after)}` : ''}${down ? ` while ${down} is down` : ''}`,
        expected: demands.map((demand) => showBeside(demand, [config])).join(', or '),
        actual: showBeside(config, demands),
        hint: after?.op === 'initController' ? UNFINISHED_CHANGE : undefined,
      };
    },
    holdsIn: ({ config: seen, asked, after, demands, down }, run) =>
      answersWith(seen, run, asked).some(
        ({ config, called, returnedAt }) =>
          !demands.some((demand) => meets(config, demand)) &&
          (down === undefined || idsOf(run, down).every((id) => !run.statusAt(id, returnedAt).isUp)) &&
          (after === undefined || hasReturned(after, run, called.event)),
      ),
  }),

  /** Without `after`, an earlier query has returned configuration `leastNum` or a later one. */
  'stale-config': configKind<Queried & { leastNum: number }>({
    words: ({ config, asked, after, leastNum }) => ({
      message: `${showQuery(asked)} returned a stale configuration`,
      expected: `configuration ${leastNum}${asked === leastNum ? '' : ' or a later one'}: before the call, ${after ? `${showChange(after)} had returned` : 'another query had shown that it exists'}`,
      actual: showConfig(config),
    }),
    holdsIn: ({ config, asked, after, leastNum }, run) => {
      const calledAt = answersWith(config, run, asked).at(-1)?.called.event;
      if (calledAt === undefined || config.num >= leastNum) return false;
      if (after !== undefined) return hasReturned(after, run, calledAt);
      return answersOf(run).some((answer) => answer.config.num >= leastNum && answer.returnedAt < calledAt);
    },
  }),

  'two-configs': configKind<Record<'first' | 'second', { config: SeenConfig; to: NodeName; atMs: number }>>({
    words: ({ first, second }) => ({
      message: `there are two different configurations with number ${first.config.num}`,
      expected: `${showBeside(first.config, [second.config])}, which ${first.to} was told at ${first.atMs.toFixed(1)} ms`,
      actual: `${showBeside(second.config, [first.config])}, which ${second.to} was told`,
    }),
    holdsIn: ({ first, second }, run) => {
      const [ones = [], others = []] = [first, second].map(({ config, to, atMs }) =>
        answersWith(config, run)
          .filter(({ node, returned }) => run.name(node) === to && (returned?.atMs ?? 0) < atMs + ROUNDING_MS)
          .map(({ config: { num, shards, groups } }) => JSON.stringify([num, shards, groups])),
      );
      return ones.length > 0 && others.length > 0 && new Set([...ones, ...others]).size > 1;
    },
  }),

  'misplaced-shards': configKind<{ config: SeenConfig; misplaced: readonly number[] }>({
    words: ({ config: { num, gids, shards }, misplaced }) => ({
      message: `configuration ${num} assigns shards to groups that are not in it`,
      expected: gids === '' ? 'no groups, and every shard at gid 0' : `every shard at one of the groups ${gids}`,
      actual: `the shards’ gids are [${shards}]; wrongly assigned shards: ${misplaced.join(', ')}`,
    }),
    holdsIn: ({ config, misplaced }, run) =>
      answersWith(config, run).some(({ config: { shards, groups } }) =>
        misplaced.every((shard) => !Object.hasOwn(groups, String(shards[shard]))),
      ),
  }),

  'unbalanced-config': configKind<{ config: SeenConfig }>({
    words: ({ config: { num, gids, shards } }) => ({
      message: `configuration ${num} is not balanced`,
      expected: 'the groups’ numbers of shards differ by at most one',
      actual: `the shards’ gids are [${shards}], and the groups are ${gids}`,
    }),
    holdsIn: ({ config }, run) =>
      answersWith(config, run).some(({ config: { shards, groups } }) => {
        const counts = new Set(Object.keys(groups).map((gid) => shards.filter((each) => each === Number(gid)).length));
        return Math.max(...counts) - Math.min(...counts) > 1;
      }),
  }),

  /** `gid`: the group that has joined or left, if the check demands that no other two exchange a shard. */
  'needless-moves': configKind<{ before: SeenConfig; config: SeenConfig; moved: number; most: number; gid?: number }>({
    words: ({ before, config: { num, gids, shards }, moved, most, gid }) => ({
      message: `configuration ${num} moves more shards than it has to`,
      expected:
        gid === undefined
          ? `${most === 0 ? 'no shard moves' : `only ${most} of the shards ${most === 1 ? 'moves' : 'move'}`}, now that the groups are ${gids || 'none'}`
          : `at most ${most} shards move, and each of them to or from group ${gid}`,
      actual: `${moved} moved: the shards’ gids went from [${before.shards ?? 'all 0'}] to [${shards ?? 'all 0'}]`,
    }),
    holdsIn: ({ before, config, moved, most, gid }, run) => {
      const [from, to] = [before, config].map((seen) =>
        answersWith(seen, run)
          .at(-1)
          ?.config.shards.map((owner) => (seen.shards === undefined ? 0 : owner)),
      );
      const moves = from && to?.flatMap((owner, shard) => (owner === from[shard] ? [] : [[owner, from[shard]]]));
      return (
        moves?.length === moved && (moved > most || (gid !== undefined && moves.some((ends) => !ends.includes(gid))))
      );
    },
  }),

  /** So many calls of these methods lie between configuration `fromNum` and this one. */
  'wrong-config-count': configKind<{
    ops: readonly ('join' | 'leave' | 'move')[];
    changes: number;
    fromNum: number;
    config: SeenConfig;
  }>({
    words: ({ ops, changes, fromNum, config }) => {
      const names = ops.map((op) => (changes === 1 ? op : `${op}s`)).join(', ');
      const list = names.replace(/, (?=\w+$)/, changes === 1 ? ' or ' : ' and ');
      const went = config.num === fromNum ? `stayed at ${fromNum}` : `went from ${fromNum} to ${config.num}`;
      return {
        message: `after ${changes === 1 ? 'one' : changes} ${list}, the configuration number ${went}`,
        expected: `configuration ${fromNum + changes}`,
        actual: showConfig(config),
      };
    },
    holdsIn: ({ ops, changes, fromNum, config }, run) =>
      config.num !== fromNum + changes &&
      answersWith(config, run).length > 0 &&
      answersOf(run).some((answer) => answer.config.num === fromNum) &&
      callsOf(run).filter(({ method }) => ops.some((op) => op === method)).length >= changes,
  }),

  /**
   * A change is in no configuration up to this one, or in this one and in `alsoNum`, or in this one although it was called
   * when `existingNum` existed.
   */
  'misapplied-change': configKind<{ change: SeenChange; config: SeenConfig; alsoNum?: number; existingNum?: number }>({
    words: ({ change, config, alsoNum, existingNum }) => {
      const what = showChange(change);
      if (alsoNum !== undefined) {
        return {
          message: `${what} took effect twice`,
          expected: `only configuration ${alsoNum} comes from it`,
          actual: `configuration ${config.num} does, too: ${showConfig(config)}`,
        };
      }
      if (existingNum !== undefined) {
        return {
          message: `${what} took effect before an operation that preceded it`,
          expected: `it comes after configuration ${existingNum}, whose call had returned before`,
          actual: `it is in configuration ${config.num}`,
        };
      }
      return {
        message: `${what} returned, but had no effect`,
        expected: 'a configuration with this change',
        actual: `none up to the latest one, ${showConfig(config)}`,
      };
    },
    holdsIn: ({ change, config, alsoNum, existingNum }, run) => {
      const [effects, calls] = [effectsIn(run), callsOfChange(change, run)];
      const comesFromIt = (num: number) => isEffect(effects.get(num), change);
      const last = calls.at(-1);
      if (last === undefined || answersWith(config, run).length === 0) return false;
      if (alsoNum !== undefined) return comesFromIt(alsoNum) && comesFromIt(config.num);
      if (existingNum === undefined) {
        const own = [...effects].filter(([num, effect]) => num <= config.num && keyOf(effect) === keyOf(change));
        return own.length < calls.filter(({ returned }) => returned).length;
      }
      const earlier = effects.get(existingNum);
      const hasExisted =
        answersOf(run).some((each) => each.config.num === existingNum && each.returnedAt < last.called.event) ||
        (earlier !== undefined && hasReturned(earlier, run, last.called.event));
      return comesFromIt(config.num) && config.num <= existingNum && hasExisted;
    },
  }),

  'answer-without-leader': kind<{ servers: readonly NodeName[] }>({
    words: ({ servers }) => ({
      message: 'no server claims to be leader, although the controller has answered a call',
      expected: `getState() of one of ${servers.join(', ')} says that it leads`,
      actual: 'none does',
    }),
    holdsIn: ({ servers }, run) =>
      callsOf(run).some(({ node, returned }) => run.isClient(node) && returned) &&
      servers.every((name) => !callsOf(run, name).at(-1)?.result?.includes('"isLeader":true')),
  }),

  /** `open`: some of the changes that no earlier configuration has. */
  'unrequested-change': configKind<{ before: SeenConfig; config: SeenConfig; open: readonly SeenChange[] }>({
    words: ({ before, config, open }) => ({
      message: `no requested join, leave or move turns configuration ${before.num} into configuration ${config.num}`,
      expected: `${showConfig(before)}${open.length === 0 ? ' stays' : `, changed by ${open.map(showChange).join(' or ')}`}`,
      actual: showConfig(config),
    }),
    holdsIn: ({ before, config }, run) => {
      const [from, to] = [before, config].map((seen) => answersWith(seen, run).at(-1)?.config);
      if (from === undefined || to === undefined) return false;
      const change = changeBetween(from, to);
      const calls = change === undefined ? [] : callsOfChange(change, run);
      if (change?.op !== 'join') return calls.length === 0;
      // A join also names the servers.
      const joined = Object.fromEntries(change.gids.map((gid) => [gid, to.groups[gid]]));
      return !calls.some(({ args }) => args === JSON.stringify([joined]));
    },
  }),
};
