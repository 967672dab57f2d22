// What the clients of a key/value service are told, and what its servers keep.

import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { asJson, type NamedCall, returnsOf, rpcsOf, showReturn } from './calls.ts';
import { kind, type NodeName, seconds } from './kind.ts';
import { callsOf, isSameText, ROUNDING_MS, stepsOf } from './queries.ts';

function kilobytes(bytes: number): string {
  return `${Math.round(bytes / 1_000)} kB`;
}

const CLIENT_METHODS = ['get', 'put', 'append', 'acquire', 'release'];

function clientCalls(run: RecordedRun) {
  return callsOf(run).filter(({ method }) => CLIENT_METHODS.includes(method));
}

/** The locks that a client has acquired, and has not begun to release. They are the arguments of these calls. */
function locksOf(run: RecordedRun, client: NodeName): Set<string> {
  const held = new Set<string>();
  for (const { method, args, returned } of callsOf(run, client)) {
    if (method === 'acquire' && returned) held.add(args);
    if (method === 'release') held.delete(args);
  }
  return held;
}

type Rpcs = ReturnType<typeof rpcsOf>;

/** Why a put was not in doubt, and how its RPCs and their replies show that. */
const CERTAINTIES = {
  'sent-once': {
    words: 'its clerk sent it only once',
    // A clerk may also have asked for a configuration.
    isShownBy: (rpcs: Rpcs) =>
      rpcs.length === 0 ||
      rpcs.some(
        (rpc) => !rpcs.some((other) => other !== rpc && other.method === rpc.method && other.args === rpc.args),
      ),
  },
  'first-refused': {
    words: 'its first request was refused',
    isShownBy: (_: Rpcs, replies: readonly string[]) => replies.length > 0,
  },
  'never-refused': {
    words: 'no server replied with ErrVersion',
    isShownBy: (_: Rpcs, replies: readonly string[]) => !replies.some((reply) => reply.includes('"ErrVersion"')),
  },
  'nothing-lost': {
    words: 'the network lost none of its messages',
    isShownBy: (rpcs: Rpcs) => rpcs.every(({ lost }) => lost === undefined),
  },
};

/** The test may notice a slow series a little after its last operation. */
const SHARE_OF_LIMIT = 0.9;

export const KEY_VALUE = {
  /** No single call has waited for long. */
  'clients-busy': kind<{ withinMs: number }>({
    words: ({ withinMs }) => ({
      message: 'the clients did not finish',
      expected: `they finish their operations within ${seconds(withinMs)}`,
      actual: 'the clients are still busy',
    }),
    holdsIn: ({ withinMs }, run) =>
      clientCalls(run).some(
        ({ returned }) => returned === undefined || returned.atMs > run.record.endMs - withinMs / 2,
      ),
  }),

  /** So many operations, one after the other, have ended just now. */
  'slow-operations': kind<{ count: number; sinceMs: number; nowMs: number; mostMs: number }>({
    words: ({ count, sinceMs, nowMs, mostMs }) => {
      const [most, took] = [mostMs, (nowMs - sinceMs) / count].map((ms) => `${ms.toFixed(1)} ms`);
      if (count === 1)
        return { message: 'an operation takes too long', expected: `less than ${most}`, actual: `${took}` };
      return {
        message: 'operations take too long',
        expected: `at most ${most} each, with ${count} of them one after the other`,
        actual: `${took} each`,
      };
    },
    holdsIn: ({ count, sinceMs, mostMs }, run) => {
      const ends = clientCalls(run).flatMap(({ called, returned }) =>
        returned && called.atMs > sinceMs - ROUNDING_MS ? returned.atMs : [],
      );
      return ends.length >= count && ends.some((atMs) => atMs - sinceMs >= SHARE_OF_LIMIT * count * mostMs);
    },
  }),

  'returned-without-rpc': kind<{ node: NodeName; method: string }>({
    words: ({ node, method }) => ({
      message: `${node} returned from ${method} without an RPC to the server`,
      expected: 'an RPC for every operation',
      actual: `${node} has sent fewer RPCs than it has completed operations`,
    }),
    holdsIn: ({ node, method }, run) => {
      const ends = callsOf(run, node).flatMap((call) => (call.returned ? { ...call, end: call.returned.event } : []));
      const last = ends.findLast((call) => call.method === method);
      const sent = run.record.messages.filter((rpc) => rpc.from === last?.node && !rpc.isCopy && rpc.sent < last.end);
      return last !== undefined && sent.length < ends.filter(({ end }) => end <= last.end).length;
    },
  }),

  'needless-maybe': kind<NamedCall & { although: keyof typeof CERTAINTIES; lastReply?: string }>({
    words: ({ although, lastReply, ...call }) => ({
      message: `a put returned ErrMaybe, although ${CERTAINTIES[although].words}`,
      expected: 'the clerk retries until a server answers, and changes only an ErrVersion for a retry into ErrMaybe',
      actual: `${showReturn(call)} ErrMaybe${lastReply === undefined ? '' : `; the last reply was ${lastReply}`}`,
    }),
    holdsIn: ({ although, lastReply, ...put }, run) => {
      const { messages, texts } = run.record;
      return returnsOf({ ...put, result: '"ErrMaybe"' }, run).some((call) => {
        const repliesTo = (rpcs: readonly Rpcs[number][]) =>
          rpcs.flatMap(({ value = -1, replied = Infinity }) => (replied <= call.returned.event && texts[value]) || []);
        const rpcs = rpcsOf(call, run).filter(({ isCopy }) => !isCopy);
        const all = repliesTo(messages.filter(({ from }) => from === call.node));
        return (
          CERTAINTIES[although].isShownBy(rpcs, repliesTo(rpcs)) &&
          (lastReply === undefined || all.some((reply) => isSameText(reply, lastReply)))
        );
      });
    },
  }),

  /** `isExact`: no put that has returned ErrMaybe may have taken effect. */
  'miscounted-version': kind<{
    node: NodeName;
    key: string;
    version: number;
    succeeded: number;
    inDoubt: number;
    isExact: boolean;
  }>({
    words: ({ version, succeeded, inDoubt, isExact }) => ({
      message: 'a key’s version differs from the number of puts to it that succeeded',
      expected:
        isExact || inDoubt === 0 ? `version ${succeeded}` : `a version from ${succeeded} to ${succeeded + inDoubt}`,
      actual: `version ${version}, after ${succeeded} puts that returned OK and ${inDoubt} that returned ErrMaybe`,
    }),
    holdsIn: ({ node, key, version, succeeded, inDoubt }, run) => {
      const start = `[${JSON.stringify(key)},`;
      const puts = callsOf(run).filter(({ method, args }) => method === 'put' && args.startsWith(start));
      const count = (answer: string) => puts.filter(({ result }) => result === asJson(answer)).length;
      const get = {
        node,
        method: 'get',
        args: asJson([key]),
        result: asJson(version ? { version } : { err: 'ErrNoKey' }),
      };
      return count('OK') === succeeded && count('ErrMaybe') === inDoubt && returnsOf(get, run).length > 0;
    },
  }),

  /** A crowd is one node with many clerks, each of which makes one put. */
  'crowd-refused': kind<{ node: NodeName; puts: number; succeeded: number }>({
    words: ({ puts, succeeded }) => ({
      message: 'not all puts succeeded when new clerks wrote the next version of a key, one after the other',
      expected: `${puts} puts that return OK`,
      actual: `${succeeded}`,
    }),
    holdsIn: ({ node, puts, succeeded }, run) =>
      succeeded !== puts &&
      returnsOf({ node, method: 'put', args: asJson([puts]), result: asJson(succeeded) }, run).length > 0,
  }),

  /** In bytes, or else in the entries that a crowd of so many `clerks` has left in the server's tables. */
  'server-grows': kind<{ node: NodeName; growth: number; most: number; clerks?: number }>({
    words: ({ growth, most, clerks }) =>
      clerks === undefined
        ? {
            message: 'the server uses too much memory',
            expected: `its memory grows by at most ${kilobytes(most)} with the operations of this run`,
            actual: `it grew by ${kilobytes(growth)}`,
          }
        : {
            message: 'the server keeps too much state for its clients',
            expected: `at most ${most} new entries in its tables after ${clerks} clients have written one key`,
            actual: `${growth} new entries`,
          },
    holdsIn: ({ node, growth, most, clerks }, run) => {
      const method = clerks === undefined ? 'weighKept' : 'countKept';
      const sizes = returnsOf({ node, method, args: '[]' }, run).map(({ result }) => Number(result));
      return growth > most && sizes.some((size, place) => size - (sizes[place - 1] ?? size) === growth);
    },
  }),

  'no-snapshot-delivered': kind<{ node: NodeName; sinceMs: number }>({
    words: ({ node, sinceMs }) => ({
      message: `${node} has not caught up by a snapshot`,
      expected: 'a snapshot delivered to its service, in place of the entries that it has missed',
      actual: `since ${seconds(sinceMs)}, Raft has delivered no snapshot beyond what the service had applied`,
    }),
    holdsIn: ({ node, sinceMs }, run) =>
      !stepsOf(run, node).some(
        ({ node: id, event, atMs, installs = [], applies = [] }) =>
          atMs > sinceMs + ROUNDING_MS &&
          installs.some(
            ({ index }) => index > run.appliedAt(id, event - 1) && applies.every((each) => each.index !== index),
          ),
      ),
  }),

  'two-holders': kind<{ lock: string; first: NodeName; second: NodeName }>({
    words: ({ lock, first, second }) => ({
      message: `${second} and ${first} hold the same lock`,
      expected: `${second} waits until ${first} has released ${JSON.stringify(lock)}`,
      actual: `the acquire() of ${second} returned before that`,
    }),
    holdsIn: ({ lock, first, second }, run) =>
      [first, second].every((client) => [...locksOf(run, client)].some((args) => isSameText(args, asJson([lock])))),
  }),

  /** A clerk has made the call for the `holder` of a lock. */
  'protected-key-in-use': kind<NamedCall & { result?: string; holder: NodeName; key: string }>({
    words: ({ holder, key, ...call }) => ({
      message: 'the holder of a lock cannot use the key that the lock protects',
      expected: `${JSON.stringify(key)} is empty, and only the holder, ${holder}, writes it`,
      actual: showReturn(call),
    }),
    holdsIn: (seen, run) => locksOf(run, seen.holder).size > 0 && returnsOf(seen, run).length > 0,
  }),
};
