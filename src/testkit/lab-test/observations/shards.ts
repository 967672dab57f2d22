// Which groups serve a shard, and how long its move takes.

import { key2shard } from '../../../sdk/shardkv.ts';
import type { ShardConfig } from '../../../sdk/shardkv1.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { rpcsOf } from './calls.ts';
import { kind, type NodeName, seconds } from './kind.ts';
import { type Call, callsOf, endedCalls, idsOf, isCut, parsed, ROUNDING_MS, savedSnapshot } from './queries.ts';

/** The gid of each node, by its id. Both sharded labs name their servers as the course's tester does. */
function gidsOf({ record }: RecordedRun): number[] {
  return record.nodes.map(({ name }) => Number(/^server-(\d+)-\d+$/.exec(name)?.[1] ?? -1));
}

function serversOf(run: RecordedRun, gid: number): number[] {
  return gidsOf(run).flatMap((each, id) => (each === gid ? id : []));
}

function firstArgOf({ args }: Call): unknown {
  return (parsed(args) as unknown[] | undefined)?.[0];
}

function answeredGets(run: RecordedRun, afterEvent: number): Call[] {
  return endedCalls(run, 'get').filter(({ called }) => called.event > afterEvent);
}

const SLOW_CAUSES =
  'Raft sends new entries only with its heartbeats, so each step of moving a shard waits for one; the controller or its clerk pauses for too long between attempts or steps; an election takes more than a second; the controller gives up a group that does not answer';

type SlowChange = {
  withinMs: number;
  /** The group at whose restart the time has begun. */
  restarted?: number;
  /** A controller's call that has not returned. */
  call?: { node: NodeName; method: string; sinceMs: number };
  /** That controller's last RPC. */
  sent?: { method: string; to: NodeName; atMs: number; isDown: boolean };
};

export const SHARDS = {
  'slow-change': kind<SlowChange>({
    words: ({ withinMs, restarted, call, sent }) => ({
      message: sent?.isDown
        ? 'a controller hangs, and its last RPC went to a server that is down'
        : 'a configuration change took too long',
      expected: `it finishes within ${seconds(withinMs)}${restarted === undefined ? '' : ` after group ${restarted} has restarted, with its election and a pause of 0.2 s: this is the limit of the course’s test`}`,
      actual: [
        call
          ? `${call.node} called ${call.method}() at ${call.sinceMs.toFixed(1)} ms, and it has not returned`
          : 'it has not finished',
        sent ? `; at ${Math.round(sent.atMs)} ms it sends ${sent.method} to ${sent.to}` : '',
      ].join(''),
      hint: restarted === undefined ? undefined : SLOW_CAUSES,
    }),
    holdsIn: ({ call, sent }, run) => {
      const { messages, endMs } = run.record;
      if (call === undefined || call.sinceMs === endMs) return true;
      const waiting = callsOf(run, call.node).find(
        ({ method, called, returned }) =>
          method === call.method && !returned && called.atMs > call.sinceMs - ROUNDING_MS,
      );
      if (waiting === undefined || sent === undefined) return waiting !== undefined;
      const last = messages.findLast(({ from, isCopy }) => from === waiting.node && !isCopy);
      if (last?.method !== sent.method || run.name(last.to) !== sent.to) return false;
      return !sent.isDown || !run.statusAt(last.to, Number.POSITIVE_INFINITY).isUp;
    },
  }),

  'too-few-gets': kind<{ clerk: NodeName; afterEvent: number; count: number; least: number; withinMs: number }>({
    words: ({ clerk, count, least, withinMs }) => ({
      message: `the gets of ${clerk} take too long`,
      expected: `at least ${least} gets in ${seconds(withinMs)}`,
      actual: `${count} ${count === 1 ? 'get' : 'gets'}`,
    }),
    holdsIn: ({ clerk, afterEvent, count, least }, run) => {
      const ids = idsOf(run, clerk);
      return count < least && answeredGets(run, afterEvent).filter(({ node }) => ids.includes(node)).length === count;
    },
  }),

  /** Each of the `gets` is of another shard. `due`: how many must be answered, and the longest pause between two answers. */
  'gets-while-down': kind<{
    gid: number;
    afterEvent: number;
    gets: number;
    answered: readonly string[];
    due?: { answers: number; pauseMs: number };
  }>({
    words: ({ gid, gets, answered, due }) => ({
      message: `${answered.length} of ${gets} gets were answered while group ${gid} was down`,
      expected: due
        ? `new clerks get ${due.answers} answers, each within ${seconds(due.pauseMs)} after the one before`
        : `no answer for the shards of group ${gid} before it is up again`,
      actual: `the keys with an answer: ${answered.toSorted().join(', ') || 'none'}`,
    }),
    holdsIn: ({ gid, afterEvent, answered }, run) =>
      serversOf(run, gid).every((id) => !run.statusAt(id, afterEvent + 1).isUp) &&
      `${answeredGets(run, afterEvent).map(firstArgOf).sort()}` === `${answered.toSorted()}`,
  }),

  /** The clerk has made only this get. */
  'owner-not-asked': kind<{ clerk: NodeName; key: string; gid: number }>({
    words: ({ key, gid }) => ({
      message: `a get of key '${key}' was answered without the group that has its shard`,
      expected: `an answer from group ${gid}, which has shard ${key2shard(key)} in the latest configuration`,
      actual: `no server of group ${gid} has replied to the clerk`,
    }),
    holdsIn: ({ clerk, key, gid }, run) => {
      const gids = gidsOf(run);
      const latest = endedCalls(run, 'query').at(-1);
      const owner = (parsed(latest?.result) as ShardConfig | null | undefined)?.shards[key2shard(key)];
      const move = callsOf(run).findLast(({ method }) => method === 'move');
      const isOwner = (owner ?? gid) === gid || move?.args === `[${key2shard(key)},${gid}]`;
      const [get] = endedCalls(run, 'get', clerk);
      return isOwner && get !== undefined && !rpcsOf(get, run).some(({ to, replied }) => gids[to] === gid && replied);
    },
  }),

  /** `joined`: controllers move the shards, and none of these groups has had a request from outside. */
  'no-handover': kind<{ gid: number; joined?: readonly number[] }>({
    words: ({ gid, joined }) => ({
      message: 'no shard was ever handed over',
      expected: `group ${gid} gets the shards that the configuration assigns to it`,
      actual: joined
        ? 'no group that joined has got a request from a controller, a clerk or another group'
        : 'no group has answered a request of another one',
    }),
    holdsIn: ({ joined }, run) => {
      const gids = gidsOf(run);
      return !run.record.messages.some(({ from, to, arrived, replied }) => {
        const [caller = -1, callee = -1] = [gids[from], gids[to]];
        if (caller === callee || callee < 0) return false;
        return joined ? joined.includes(callee) && arrived !== undefined : caller >= 0 && replied !== undefined;
      });
    },
  }),

  /** Each of the `owners` has served an operation that returned at `sinceMs`. */
  'too-many-owners': kind<{ shard: number; changes: number; owners: readonly { gid: number; sinceMs: number }[] }>({
    words: ({ shard, changes, owners }) => ({
      message: `shard ${shard} was served by more successive groups than there are configurations`,
      expected: `at most ${changes} successive owners, since the controller was asked for ${changes} configurations`,
      actual: `the shard’s owners were ${owners.map(({ gid, sinceMs }) => `group ${gid} by ${sinceMs.toFixed(1)} ms`).join(', ')}`,
    }),
    holdsIn: ({ shard, changes, owners }, run) => {
      const [calls, gids] = [callsOf(run), gidsOf(run)];
      const hasServed = ({ gid, sinceMs }: (typeof owners)[number]) =>
        calls.some((call) => {
          if (call.returned === undefined || Math.abs(call.returned.atMs - sinceMs) > ROUNDING_MS) return false;
          const [key, end] = [firstArgOf(call), call.returned.event];
          if (key !== undefined && key2shard(String(key)) !== shard) return false;
          return run.record.messages.some(
            ({ from, to, replied = end + 1 }) => from === call.node && gids[to] === gid && replied <= end,
          );
        });
      const requested = calls.filter(({ method }) => ['join', 'leave', 'move'].includes(method)).length;
      return requested <= changes && changes < owners.length && owners.every(hasServed);
    },
  }),

  /** `text` is a part of the key's value. Configuration `num` has taken the shard away. */
  'shard-kept': kind<{ gid: number; shard: number; num: number; key: string; text: string; puts: number }>({
    words: ({ gid, shard, num, key, puts }) => ({
      message: `group ${gid} keeps shard ${shard}, which it no longer owns`,
      expected: `no value of the shard in the snapshots that the group takes after configuration ${num}`,
      actual: `the value of ${JSON.stringify(key)} is still there after ${puts} more puts`,
    }),
    holdsIn: ({ gid, shard, num, text, puts }, run) => {
      const calls = callsOf(run);
      const change = calls.findLast((call) => {
        const config = call.method === 'changeConfigTo' ? (firstArgOf(call) as ShardConfig | undefined) : undefined;
        return config?.num === num && config.shards[shard] !== gid;
      });
      const end = change?.returned?.event ?? Number.POSITIVE_INFINITY;
      const snapshots = serversOf(run, gid).map((id) => savedSnapshot(run, id));
      const later = calls.filter(({ method, called }) => method === 'put' && called.event > end);
      return later.length >= puts && snapshots.every((snapshot) => snapshot.includes(text) || isCut(snapshot));
    },
  }),
};
