import type { Body } from '../observed-run/maelstrom-message.ts';
import { exchangesOf, hasGaps, PIPE_MS, type RecordedExchange } from '../observed-run/recorded-exchanges.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { kindUnless, type NodeName } from './kind.ts';
import { formatBody } from './maelstrom-words.ts';
import { ROUNDING_MS } from './queries.ts';

/** A line's way between a client and a node takes at most this long. */
export const WAY_MS = PIPE_MS[1] + ROUNDING_MS;

/** A request of a Maelstrom client, and its reply. The bodies are as `formatBody` writes them. */
export interface SeenExchange {
  client: string;
  id: number;
  node: NodeName;
  type: string;
  request: string;
  callAt: number;
  /** Time at which the client had the reply, or gave up. */
  returnAt: number;
  reply?: { body: string; event: number } | undefined;
}

/** The same in the record. Its reply is empty if there was none. */
export type FoundExchange = RecordedExchange & { reply: Body };

/** Undefined unless the record has this request with this reply, or without any. */
export function findExchange(run: RecordedRun, seen: SeenExchange): FoundExchange | undefined {
  const found = exchangesOf(run).find(({ client, request }) => client === seen.client && request.msg_id === seen.id);
  if (found === undefined) return undefined;
  const { taken, request, replies } = found;
  if (run.name(taken.node) !== seen.node || formatBody(request) !== seen.request) return undefined;
  if (Math.abs(taken.atMs - seen.callAt) > WAY_MS) return undefined;
  if (seen.reply === undefined) {
    const isAnswered = replies.some(({ step }) => step.event >= taken.event && step.atMs < seen.returnAt - WAY_MS);
    return isAnswered ? undefined : { ...found, reply: {} };
  }
  const { body, event } = seen.reply;
  const reply = replies.find((each) => each.step.event === event && formatBody(each.body) === body);
  return reply && { ...found, reply: reply.body };
}

/** A kind whose verifier needs all lines of a run. */
export const kindOfLines = kindUnless(hasGaps);

/** The requests of one type, in the record. */
export function requestsOf(run: RecordedRun, type: string): RecordedExchange[] {
  return exchangesOf(run).filter(({ request }) => request.type === type);
}

/** A field that should be a list; empty if it is none. */
export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
