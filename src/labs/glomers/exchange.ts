import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { type Evidence, evidence } from '../../testkit/lab-test/evidence.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { formatBody, typeOf } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import type { SeenExchange } from '../../testkit/lab-test/observations/seen-exchange.ts';
import { type Body, ERROR } from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { answersRequests } from './contract.ts';

/** A request of a client, and what came of it. */
export interface Exchange {
  readonly client: string;
  /** The request's `msg_id`. */
  readonly id: number;
  readonly node: SimNode;
  readonly request: Body;
  /** Empty while there is none. */
  reply: Body;
  /** `refused`: the request had no effect. `open`: it may have had one, or may still have one. */
  status: 'ok' | 'refused' | 'open';
  readonly callAt: number;
  /** Time at which the client had the reply, or gave up. */
  returnAt: number;
  /** The events in which the node took the request, and replied. */
  takenIn: number;
  repliedIn?: number;
}

/** An exchange for an observation. */
export function seen({ client, id, node, request, reply, callAt, returnAt, repliedIn }: Exchange): SeenExchange {
  const asked = {
    client,
    id,
    node: node.spec.name,
    type: typeOf(request),
    request: formatBody(request),
    callAt,
    returnAt,
  };
  return repliedIn === undefined ? asked : { ...asked, reply: { body: formatBody(reply), event: repliedIn } };
}

/** The requests of one type that succeeded. */
export function succeeded(history: readonly Exchange[], type: string): Exchange[] {
  return history.filter(({ request, status }) => request.type === type && status === 'ok');
}

/** The step in which a node answered a request, or else took it. @param what a clause in place of the usual one. */
export function shown(role: Evidence['role'], exchange: Exchange, what?: string): Evidence {
  const { node, client, request, reply, takenIn, repliedIn } = exchange;
  const asked = `${formatBody(request)} of ${client}`;
  const usual =
    repliedIn === undefined ? `receives ${asked}, and does not reply` : `answers ${asked} with ${formatBody(reply)}`;
  return evidence(role, { node, event: repliedIn ?? takenIn }, what ?? usual);
}

/** Requests that contradict each other, of which the last one is the surprise. */
export function shownClash(exchanges: readonly Exchange[]): Evidence[] {
  return inOrder(exchanges.map((each, at) => shown(at === exchanges.length - 1 ? 'mistake' : 'before', each)));
}

/** Evidence in the order of time, with one sentence for each step: the mistake's, if the step is one. */
export function inOrder(steps: readonly Evidence[]): Evidence[] {
  const all = [...steps, ...steps.filter(({ role }) => role === 'mistake')];
  return [...new Map(all.map((step) => [step.event, step])).values()].sort((a, b) => a.event - b.event);
}

/** @throws PropertyViolated when less than a share of the requests succeeded. */
export function expectAnswers(exchanges: readonly Exchange[], share = 1): void {
  const failed = exchanges.filter(({ status }) => status !== 'ok');
  const [first] = failed;
  if (first === undefined || exchanges.length - failed.length >= share * exchanges.length) return;
  throw unanswered(first, { failed: failed.length, requests: exchanges.length, share });
}

/** @throws PropertyViolated when all requests of one type failed: nodes that do nothing break no other property. */
export function expectEachTypeAnswered(history: readonly Exchange[]): void {
  for (const type of new Set(history.map(({ request }) => request.type))) {
    const all = history.filter(({ request }) => request.type === type);
    const [first] = all;
    if (first === undefined || all.some((each) => each.status === 'ok' || mentionsKey(each))) continue;
    throw unanswered(first, { failed: all.length, requests: all.length });
  }
}

/** Is the reply an error with which a key/value store does its job? */
export function mentionsKey({ request, reply: { code } }: Exchange): boolean {
  if (request.type === 'cas') return code === ERROR.missingKey || code === ERROR.wrongValue;
  return request.type === 'read' && 'key' in request && code === ERROR.missingKey;
}

function unanswered(first: Exchange, counts: { failed: number; requests: number; share?: number }): PropertyViolated {
  const evidence = [shown('mistake', first)];
  return new PropertyViolated(answersRequests, { kind: 'request-failed', first: seen(first), ...counts, evidence });
}
