// Configurations and their changes as values of an observation, and as a recorded run has them.

import type { Config } from '../../../sdk/shardctrler.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { type Call, callsOf, endedCalls, parsed } from './queries.ts';

/** A dozen groups with their servers fit in. */
const KEPT_CHARS = 2_000;
const SHARED_CHARS_MAX = 60;

/** A configuration. Its lists are the submission's, so they are texts, which may be cut. */
export interface SeenConfig {
  num: number;
  gids: string;
  shards?: string;
  /** The groups with their servers, as JSON. */
  groups?: string;
}

/** What a check demands of a configuration. */
export interface Demand extends Partial<SeenConfig> {
  leastNum?: number;
  mostNum?: number;
  member?: { gid: number; hasShards: boolean };
}

/** A call that changes the configuration. */
export type SeenChange =
  | { op: 'join' | 'leave'; gids: readonly number[] }
  | { op: 'move'; shard: number; gid: number }
  | { op: 'changeConfigTo' | 'initController' };

export function keptText(text: string): string {
  return text.length > KEPT_CHARS ? `${text.slice(0, KEPT_CHARS)}…` : text;
}

/** A configuration without the names of its servers. */
export function outlineOf({ num, shards, groups }: Config): SeenConfig & { shards: string } {
  const gids = Object.keys(groups ?? {}).join(', ');
  return { num, gids: keptText(gids), shards: keptText(shards.map((gid) => JSON.stringify(gid)).join(' ')) };
}

export function wholeOf(config: Config): Required<SeenConfig> {
  return { ...outlineOf(config), groups: keptText(JSON.stringify(config.groups)) };
}

/** Most tests set the shards of an answer without groups to gid 0, so such shards may not be those that were returned. */
export function answerOf(config: Config): SeenConfig {
  const { shards, ...rest } = wholeOf(config);
  return rest.gids === '' && config.shards.every((gid) => gid === 0) ? rest : { ...rest, shards };
}

export function showConfig({ num, gids, shards, groups, leastNum, mostNum, member }: Demand): string {
  if (groups !== undefined) {
    if (num === undefined) return `the groups ${groups}`;
    return `{ num ${num}, ${shards === undefined ? '' : `shards [${shards}], `}groups ${groups} }`;
  }
  const bound = leastNum === undefined ? `${mostNum} or an earlier one` : `${leastNum} or a later one`;
  return [
    (num ?? leastNum ?? mostNum) === undefined ? 'a configuration' : `configuration ${num ?? bound}`,
    gids === undefined ? '' : ` with ${gids === '' ? 'no groups' : `the groups ${gids}`}`,
    shards === undefined ? '' : ` and the shards at [${shards}]`,
    member === undefined ? '' : ` in which group ${member.gid} has ${member.hasShards ? '' : 'no '}shards`,
  ].join('');
}

/** Shows configurations that are compared. A long list of servers that all of them share would hide their difference. */
export function showBeside(config: Demand, others: readonly Demand[]): string {
  const { groups = '', ...outline } = config;
  const isShared = groups.length > SHARED_CHARS_MAX && others.every((other) => other.groups === groups);
  return showConfig(isShared ? outline : config);
}

export function showChange(change: SeenChange): string {
  if (change.op === 'move') return `the move of shard ${change.shard} to group ${change.gid}`;
  if (!('gids' in change)) return `${change.op}()`;
  return `the ${change.op} of ${change.gids.length === 1 ? 'group' : 'groups'} ${change.gids.join(', ')}`;
}

/** A query that has returned a configuration. */
export type Answer = Call & { config: Config; returnedAt: number };

export function answersOf(run: RecordedRun): Answer[] {
  return endedCalls(run, 'query').flatMap((call) => {
    const config = parsed(call.result) as Config | null | undefined;
    const isConfig = Array.isArray(config?.shards) && typeof config.groups === 'object';
    return isConfig ? { ...call, config, returnedAt: call.returned.event } : [];
  });
}

/** The answers that are this configuration. @param asked the number that the query has asked for, if that is known. */
export function answersWith(seen: SeenConfig, run: RecordedRun, asked?: number): Answer[] {
  return answersOf(run).filter(({ config, args }) => {
    if (config.num !== seen.num || (asked !== undefined && args !== `[${asked}]`)) return false;
    const whole = wholeOf(config);
    return (['gids', 'shards', 'groups'] as const).every((field) => (seen[field] ?? whole[field]) === whole[field]);
  });
}

/** Equal for changes of the same groups, or of the same shard and group. */
export function keyOf(change: SeenChange): string {
  if (change.op === 'move') return `move ${change.shard},${change.gid}`;
  return 'gids' in change ? `${change.op} ${change.gids.toSorted((a, b) => a - b)}` : change.op;
}

export function callsOfChange(change: SeenChange, run: RecordedRun): Call[] {
  const { op } = change;
  return callsOf(run).filter(({ method, args }) => {
    if (method !== op) return false;
    const [first, second] = (parsed(args) ?? []) as [number & number[], number];
    if (first === undefined) return true;
    if (op === 'move') return keyOf({ op, shard: first, gid: second }) === keyOf(change);
    if (op !== 'join' && op !== 'leave') return true;
    return keyOf({ op, gids: op === 'join' ? Object.keys(first).map(Number) : first }) === keyOf(change);
  });
}

/** The one change that would turn a configuration into the next. Undefined if there is none, or if they are equal. */
export function changeBetween(before: Config, after: Config): SeenChange | undefined {
  const differing = (a: Config, b: Config) =>
    Object.keys(a.groups)
      .map(Number)
      .filter((gid) => JSON.stringify(a.groups[gid]) !== JSON.stringify(b.groups[gid]));
  const joined = differing(after, before);
  const left = differing(before, after).filter((gid) => !joined.includes(gid));
  if (joined.length > 0) return left.length > 0 ? undefined : { op: 'join', gids: joined };
  if (left.length > 0) return { op: 'leave', gids: left };
  const [move, second] = after.shards.flatMap((gid, shard) => (gid === before.shards[shard] ? [] : { shard, gid }));
  return move === undefined || second !== undefined ? undefined : { op: 'move', ...move };
}
