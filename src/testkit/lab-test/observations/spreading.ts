// How values spread among Maelstrom's nodes, and what that costs.

import { type Body, ENVELOPE, isNothing, parseMessage } from '../observed-run/maelstrom-message.ts';
import { exchangesOf, linesOf } from '../observed-run/recorded-exchanges.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import type { NodeName } from './kind.ts';
import { type Figures, formatBody, formatCost, formatFigures, formatTime, formatValue } from './maelstrom-words.ts';
import { findExchange, kindOfLines, listOf, requestsOf, type SeenExchange, WAY_MS } from './seen-exchange.ts';

/** An element of a set, with the name that its workload has for it, or a transaction's write. */
export type SpreadValue = { field: 'message' | 'element'; value: number } | { key: number; value: number };

export function showValue(seen: SpreadValue): string {
  return 'key' in seen ? `a write of key ${seen.key}` : `${seen.field} ${seen.value}`;
}

function numbersOf(seen: SpreadValue): number[] {
  return 'key' in seen ? [seen.key, seen.value] : [seen.value];
}

/** Do a value's numbers follow each other in a message's content? Programs have messages of any form. */
export function mentions(body: Body, seen: SpreadValue): boolean {
  const content = Object.entries(body).filter(([name]) => !ENVELOPE.includes(name));
  // The steps of a transaction stay apart.
  const found = JSON.stringify(content).match(/(?<![\w.-])\d+(?![\w.-])|null|"[rw]"/g) ?? [];
  return ` ${found.join(' ')} `.includes(` ${numbersOf(seen).join(' ')} `);
}

/** The last message that mentions a value, of those from a node that has it. `times` counts all from that node. */
export interface LastMention {
  from: NodeName;
  body: string;
  event: number;
  atMs: number;
  isLost: boolean;
  times: number;
}

export interface LostValue {
  lost: SpreadValue;
  add: SeenExchange;
  /** The final read that the failure is about, and all that lack the value. */
  miss: SeenExchange;
  misses: SeenExchange[];
  /** Number of other values that are missing somewhere. */
  others: number;
  /** The messages to the node of `miss` from the event `since` on. They are `untraced` if they were too many to keep. */
  trace: LastMention | 'none' | 'untraced';
  since: number;
}

function explainLoss({ lost, add, miss: { node: to }, trace }: LostValue): [explanation: string, hint: string] {
  const numbers = numbersOf(lost).join(', ');
  if (add.node === to)
    return [
      `${to} itself lacks it`,
      'store a value before you acknowledge it, and never let a later message remove it',
    ];
  if (typeof trace === 'string') {
    return [
      trace === 'none'
        ? `no node that has it sent ${to} a message with ${numbers} in it`
        : 'the nodes sent too many messages to trace it',
      'forward every new value, including those from other nodes, and do not let an unreachable node block the rest',
    ];
  }
  const { from, body, atMs, isLost, times } = trace;
  const count = times === 1 ? 'only one message' : `${times} messages`;
  const sent = `${from} sent ${to} ${count} with ${numbers} in ${times === 1 ? 'it:' : 'them, the last one'} ${body} at ${formatTime(atMs)}`;
  if (!isLost) {
    return [
      `${sent}, and there was no partition`,
      'the handler for messages from other nodes must store every value that the node does not have yet',
    ];
  }
  return [
    `${sent}, which was lost in a partition`,
    times === 1
      ? 'a lost message causes no error at the sender: wait for a reply with a timeout, and resend until one arrives'
      : 'a partition can outlast any number of retries: resend until the receiver acknowledges the value',
  ];
}

function isTrace(run: RecordedRun, { lost, add, miss, misses, trace, since }: LostValue): boolean {
  if (trace === 'untraced' || add.node === miss.node) return true;
  const sent = run.record.messages.flatMap((message) => {
    const from = run.name(message.from);
    if (message.sent < since || run.name(message.to) !== miss.node || misses.some(({ node }) => node === from))
      return [];
    const body = parseMessage(run.record.texts[message.args] ?? '')?.body;
    return body && mentions(body, lost) ? { ...message, from, body } : [];
  });
  const last = sent.at(-1);
  if (trace === 'none' || last === undefined) return trace === 'none' && last === undefined;
  return (
    last.from === trace.from &&
    last.sent === trace.event &&
    formatBody(last.body) === trace.body &&
    (last.lost?.why === 'cut off') === trace.isLost &&
    sent.filter(({ from }) => from === trace.from).length === trace.times
  );
}

/** The keys or elements that the reply to a read lacks. */
function lackingIn(reply: Body, elements: readonly unknown[]): unknown[] {
  if ('txn' in reply)
    return listOf(reply.txn)
      .map(listOf)
      .flatMap(([, key, value]) => (isNothing(value) ? [key] : []));
  const present = new Set(listOf(reply.messages ?? reply.value));
  return elements.filter((each) => !present.has(each));
}

function isLoss(run: RecordedRun, { lost, add, miss, misses, others }: LostValue): boolean {
  const all = exchangesOf(run);
  const elements = all.flatMap(({ request }) => request.message ?? request.element ?? []);
  const request = findExchange(run, add)?.request;
  const isAdded =
    'key' in lost
      ? listOf(request?.txn)
          .map(listOf)
          .some(([kind, key]) => kind !== 'r' && key === lost.key)
      : request?.[lost.field] === lost.value;
  const lacks = (read: SeenExchange) => {
    const reply = findExchange(run, read)?.reply;
    return reply !== undefined && lackingIn(reply, elements).includes('key' in lost ? lost.key : lost.value);
  };
  const finals = all.slice(-run.record.nodes.length).flatMap(({ replies }) => replies);
  const lacking = new Set(finals.flatMap(({ body }) => lackingIn(body, elements)));
  return isAdded && [miss, ...misses].every(lacks) && lacking.size > others;
}

/** Jepsen's stable latencies, ascending: from when a value is known until the last read that lacks it. */
function latenciesIn(run: RecordedRun): number[] | undefined {
  const all = exchangesOf(run);
  if (all.some(({ prompt }) => prompt === undefined)) return undefined;
  const spreads = requestsOf(run, 'broadcast').map(({ request, prompt }) => ({
    value: request.message,
    knownMs: prompt?.body.type === 'broadcast_ok' ? prompt.step.atMs : Number.POSITIVE_INFINITY,
    missedMs: 0,
  }));
  for (const { taken, prompt } of all) {
    if (prompt?.body.type !== 'read_ok') continue;
    const values = new Set(listOf(prompt.body.messages));
    for (const spread of spreads) {
      if (values.has(spread.value)) spread.knownMs = Math.min(spread.knownMs, prompt.step.atMs);
      else spread.missedMs = taken.atMs;
    }
  }
  return spreads
    .flatMap(({ knownMs, missedMs }) => (Number.isFinite(knownMs) ? Math.max(0, missedMs - knownMs) : []))
    .sort((a, b) => a - b);
}

/** The messages between nodes, and between nodes and services, up to an event. */
export interface Cost {
  messages: number;
  operations: number;
  event: number;
}

function isCost(run: RecordedRun, { messages, operations, event }: Cost): boolean {
  const nodes = new Set(run.record.nodes.map(({ name }) => name));
  // A service replies to every message.
  const weightOf = (to = '') => (nodes.has(to) ? 1 : to.endsWith('-kv') || to.endsWith('-tso') ? 2 : 0);
  const lines = linesOf(run).filter(({ step }) => step.event <= event);
  const adds = requestsOf(run, 'broadcast').filter(({ taken }) => taken.event <= event);
  return lines.reduce((sum, { message }) => sum + weightOf(message?.dest), 0) === messages && adds.length <= operations;
}

export const SPREADING = {
  'lost-value': kindOfLines<LostValue>({
    words(seen) {
      const { lost, add, miss, misses, others } = seen;
      const [name, [explanation, hint]] = [showValue(lost), explainLoss(seen)];
      const more = others === 1 ? ' (1 other value is' : ` (${others} other values are`;
      return {
        message: `a client sent ${name} to ${add.node}, but ${miss.node} does not return it in a later read`,
        expected: `every node has ${name}, which ${add.node} got from a client at ${formatTime(add.callAt)}`,
        actual: `at ${formatTime(miss.callAt)} it is still missing on ${formatValue(misses.map(({ node }) => node))}${others === 0 ? '' : `${more} missing on some node, too)`}\n${explanation}`,
        hint,
      };
    },
    holdsIn: (seen, run) => isLoss(run, seen) && isTrace(run, seen),
  }),

  /** A test that gives up early has no latencies. */
  'missed-target': kindOfLines<
    { cost: Cost; targets: Figures; isCostly: boolean } & (
      | { medianMs: number; maximumMs: number }
      | { gaveUpMs: number }
    )
  >({
    words({ cost, targets, isCostly, ...end }) {
      const messagesPerOp = cost.messages / Math.max(1, cost.operations);
      return {
        message: isCostly ? 'the nodes send too many messages' : 'broadcasts take too long to reach every node',
        expected: `less than ${'gaveUpMs' in end ? formatCost(targets.messagesPerOp) : formatFigures(targets)}`,
        actual:
          'gaveUpMs' in end
            ? `${formatCost(messagesPerOp)} after ${formatTime(end.gaveUpMs)}, when the test gave up`
            : formatFigures({ messagesPerOp, ...end }),
        hint: isCostly
          ? 'replies count as messages too: batch values for a while, and let each value reach a node by only one path'
          : 'every hop and every wait for a batch adds to the latency: the topology message of this test suggests a grid, so ignore it, and build a topology with fewer hops from node_ids',
      };
    },
    holdsIn(seen, run) {
      if (!isCost(run, seen.cost)) return false;
      if ('gaveUpMs' in seen) return true;
      const all = latenciesIn(run);
      const agrees = (ms: number, recordedMs = Number.NaN) => Math.abs(recordedMs - ms) <= 2 * WAY_MS;
      return all === undefined || (agrees(seen.medianMs, all[all.length >> 1]) && agrees(seen.maximumMs, all.at(-1)));
    },
  }),
};
