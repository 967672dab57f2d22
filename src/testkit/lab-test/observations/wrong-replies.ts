// Replies in Maelstrom's workloads that contradict their requests, or each other.

import { known } from '../../../base/assert.ts';
import { LEVELS } from '../../../checker/registry.ts';
import { identityOf, isNothing, isObject } from '../observed-run/maelstrom-message.ts';
import { exchangesOf, type RecordedExchange } from '../observed-run/recorded-exchanges.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { seconds } from './kind.ts';
import { formatTime, formatValue } from './maelstrom-words.ts';
import { findExchange, kindOfLines, listOf, requestsOf, type SeenExchange, WAY_MS } from './seen-exchange.ts';

/** A message at an offset of a log, as one reply shows it. `msg` is as `formatValue` writes it. */
export interface LogEntry {
  key: string;
  offset: number;
  msg: string;
  exchange: SeenExchange;
}

/** A poll has to continue at `from`. The entry of a list of committed offsets has no message. */
export type LogFlaw =
  | { flaw: 'invented' | 'same offset' | 'two offsets' | 'lower offset' | 'never polled' | 'uncommitted' }
  | { flaw: 'went back' | 'skipped'; from: number };

const LOG_WORDS = {
  invented: ['a poll returned a message that was never accepted', 'only messages that clients have sent'],
  'same offset': ['two messages have the same offset', 'each offset of a key has only one message'],
  'two offsets': ['a message has two offsets', 'each message has only one offset'],
  'lower offset': ['a later message of a client got a lower offset', 'growing offsets'],
  'never polled': ['no poll ever returned an acknowledged message', 'a poll eventually returns it'],
  'went back': ['a poll went back to an earlier offset', 'the poll continues with the first message'],
  skipped: ['a poll skipped a message', 'the poll continues with the first message'],
} as const;

function fieldOf(object: unknown, key: string): unknown {
  return isObject(object) ? object[key] : undefined;
}

function pairsIn(reply: unknown, key: string): (readonly unknown[])[] {
  return listOf(fieldOf(fieldOf(reply, 'msgs'), key)).map(listOf);
}

function isEntry(run: RecordedRun, { key, offset, msg, exchange }: LogEntry): boolean {
  const { request, reply } = findExchange(run, exchange) ?? {};
  if (request?.type === 'send')
    return request.key === key && formatValue(request.msg) === msg && reply?.offset === offset;
  if (request?.type === 'poll')
    return pairsIn(reply, key).some(([at, each]) => at === offset && formatValue(each) === msg);
  return fieldOf(reply?.offsets, key) === offset;
}

function isClash(run: RecordedRun, seen: LogFlaw, first: LogEntry, last: LogEntry): boolean {
  const { key, offset, msg, exchange } = last;
  switch (seen.flaw) {
    case 'invented': {
      const accepted = requestsOf(run, 'send').filter(
        ({ request, replies }) => request.key === key && !replies.some(({ body }) => body.type === 'error'),
      );
      const sent = new Set(accepted.map(({ request }) => request.msg));
      return pairsIn(findExchange(run, exchange)?.reply, key).some(([at, each]) => at === offset && !sent.has(each));
    }
    case 'same offset':
      return first.offset === offset && first.msg !== msg;
    case 'two offsets':
      return first.offset !== offset && first.msg === msg;
    case 'lower offset':
      return first.offset > offset && first.exchange.client === exchange.client && first.exchange.id < exchange.id;
    case 'never polled': {
      const returns = ({ request, prompt }: RecordedExchange) =>
        prompt?.body.type === 'poll_ok' &&
        fieldOf(request.offsets, key) !== undefined &&
        pairsIn(prompt.body, key).some(([, each]) => formatValue(each) === msg);
      return !requestsOf(run, 'poll').some(returns);
    }
    case 'went back':
      return offset < seen.from;
    case 'skipped':
      return seen.from <= first.offset && first.offset < offset;
    default: {
      const commits = ({ request, taken }: RecordedExchange) =>
        taken.atMs < exchange.returnAt - WAY_MS && Number(fieldOf(request.offsets, key)) >= first.offset;
      return first.offset < offset && !requestsOf(run, 'commit_offsets').some(commits);
    }
  }
}

export const WRONG_REPLIES = {
  'wrong-echo': kindOfLines<{ exchange: SeenExchange; asked: string; echoed: string }>({
    words: ({ exchange, asked, echoed }) => ({
      message: `${exchange.node} echoed a different string`,
      expected: asked,
      actual: echoed,
    }),
    holdsIn({ exchange, echoed }, run) {
      const { request, reply } = findExchange(run, exchange) ?? {};
      return request?.echo !== reply?.echo && formatValue(reply?.echo) === echoed;
    },
  }),

  /** An id `isLong` if it is a number that JavaScript cannot hold. */
  'same-id': kindOfLines<{ first: SeenExchange; second: SeenExchange; id: string; isLong: boolean }>({
    words({ first, second, id, isLong }) {
      const [one, other] = [first, second].map(({ node, returnAt }) => `by ${node} at ${formatTime(returnAt)}`);
      return {
        message: first.node === second.node ? 'a node generated the same id twice' : 'two nodes generated the same id',
        expected: 'a new id for every request',
        actual: `${id} was generated ${one}, and ${other}`,
        hint: isLong
          ? 'send long ids as strings: a number beyond 53 bits loses its last digits in JavaScript, and in the Go library’s Reply'
          : undefined,
      };
    },
    holdsIn({ first, second, id }, run) {
      const [one, other] = [findExchange(run, first), findExchange(run, second)];
      if (one === undefined || other === undefined || one.taken === other.taken) return false;
      return identityOf(one.reply.id) === identityOf(other.reply.id) && formatValue(one.reply.id) === id;
    },
  }),

  'invented-value': kindOfLines<{ read: SeenExchange; value: string; added: number }>({
    words: ({ read, value, added }) => ({
      message: `${read.node} answered a read with a value that no client has sent`,
      expected: added === 0 ? 'no value' : `numbers from 0 to ${added - 1}`,
      actual: value,
    }),
    holdsIn({ read, value }, run) {
      const { messages, value: elements } = findExchange(run, read)?.reply ?? {};
      const earlier = exchangesOf(run).filter(({ taken }) => taken.atMs < read.returnAt - WAY_MS);
      const sent = new Set(earlier.map(({ request }) => request.message ?? request.element));
      return listOf(messages ?? elements).some((each) => formatValue(each) === value && !sent.has(each));
    },
  }),

  'unseen-write': kindOfLines<{ exchange: SeenExchange; key: number; written: string }>({
    words: ({ exchange, key, written }) => ({
      message: 'a transaction does not see its own write',
      expected: `the read of key ${key} shows ${written}`,
      actual: exchange.reply?.body ?? '',
      hint: 'if you buffer writes until the end of a transaction, its reads must check the buffer first',
    }),
    holdsIn({ exchange, key }, run) {
      const steps = listOf(findExchange(run, exchange)?.reply.txn)
        .map(listOf)
        .filter((step) => step[1] === key);
      const write = steps.findIndex(([kind]) => kind !== 'r');
      return write >= 0 && steps.slice(write).some(([kind, , value]) => kind === 'r' && isNothing(value));
    },
  }),

  /** An addition without a reply may count or not, so the sum is between `least` and `most`. */
  'wrong-sum': kindOfLines<{
    reads: { exchange: SeenExchange; value: number }[];
    least: number;
    most: number;
    afterMs: number;
    isAnyRight: boolean;
    hasLosses: boolean;
    usesSeqKv: boolean;
  }>({
    words: ({ reads, least, most, afterMs, isAnyRight, hasLosses, usesSeqKv }) => ({
      message: isAnyRight ? 'the nodes end with different counters' : 'no node reads the sum of the additions',
      expected: `every node reads ${least === most ? least : `a sum from ${least} to ${most}`}, ${seconds(afterMs)} after the last addition`,
      actual: reads.map(({ exchange, value }) => `${exchange.node} reads ${value}`).join(', '),
      hint: !(isAnyRight || hasLosses)
        ? undefined
        : usesSeqKv
          ? 'a read from seq-kv may be stale, however long you wait: only writing a new value brings a node up to date'
          : 'messages are lost during a partition: resend your counts periodically, and merge them so that a stale count never wins',
    }),
    holdsIn({ reads, isAnyRight }, run) {
      const values = new Set(reads.map(({ value }) => value));
      const adds = requestsOf(run, 'add');
      const isCertain = adds.every(({ prompt }) => prompt?.body.type === 'add_ok');
      const sum = adds.reduce((total, { request }) => total + Number(request.delta), 0);
      return (
        reads.every(({ exchange, value }) => findExchange(run, exchange)?.reply.value === value) &&
        (isAnyRight ? values.size > 1 : !(isCertain && values.has(sum)))
      );
    },
  }),

  /** The last entry is the surprise. */
  'log-clash': kindOfLines<{ entries: LogEntry[] } & LogFlaw>({
    words({ entries, ...seen }) {
      if (seen.flaw === 'uncommitted') {
        const [{ key, offset }, list] = [known(entries[0], 'message'), known(entries[1], 'list of offsets')];
        return {
          message: 'an offset is listed as committed, but no client committed it',
          expected: `list_committed_offsets returns at most ${offset} for key ${key}: no client has committed the message at that offset`,
          actual: `${list.exchange.node} returns offset ${list.offset}`,
          hint: 'store each key’s committed offset separately from its latest offset: only commit_offsets may advance it',
        };
      }
      const [message, expected] = LOG_WORDS[seen.flaw];
      const lines = entries.map(
        ({ key, offset, msg, exchange: { node, type, returnAt } }) =>
          `${node} answered a ${type} at ${formatTime(returnAt)} with message ${msg} at offset ${offset} of key ${key}`,
      );
      const place = 'from' in seen ? ` at offset ${seen.from} or later` : '';
      return { message, expected: expected + place, actual: lines.join('\n') };
    },
    holdsIn: (seen, run) =>
      seen.entries.every((entry) => isEntry(run, entry)) &&
      isClash(run, seen, known(seen.entries[0], 'entry'), known(seen.entries.at(-1), 'entry')),
  }),

  /** A checker's finding about transactions at a level, or about one key. The verifier confirms the requests that it rests on. */
  'illegal-replies': kindOfLines<
    { anomaly: string; reason: string; exchanges: SeenExchange[] } & ({ level: string } | { key: number })
  >({
    words(seen) {
      const level = 'level' in seen ? LEVELS.find(({ id }) => id === seen.level) : undefined;
      const finding =
        'key' in seen
          ? `the replies for key ${seen.key} are not linearizable`
          : `the transactions violate ${known(level, 'level').title}`;
      return {
        message: `${finding} (anomaly: ${seen.anomaly})`,
        expected: level?.promise ?? 'some sequential order of the requests explains all replies',
        actual: `${seen.reason}\nin brackets: the times of a request and its reply, in ms`,
      };
    },
    // A run that ends early may leave a request on its way.
    holdsIn: ({ exchanges }, run) =>
      exchanges.every((each) => each.returnAt === each.callAt || findExchange(run, each) !== undefined),
  }),
};
