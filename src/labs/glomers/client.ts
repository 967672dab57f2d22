import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Action } from '../../testkit/lab-test/actions/action.ts';
import { type Evidence, evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { ReplyFlaw } from '../../testkit/lab-test/observations/glomers.ts';
import { formatBody, formatValue, typeOf } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import { FORMS, type ReplyForm } from '../../testkit/lab-test/observations/reply-forms.ts';
import type { SeenExchange } from '../../testkit/lab-test/observations/seen-exchange.ts';
import {
  type Body,
  DEFINITE_ERRORS,
  ENVELOPE,
  ERROR,
  isInteger,
} from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { answersRequests, wellFormed } from './contract.ts';
import type { Router } from './router.ts';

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

/** The step in which a node answered a request, or else took it. @param action in place of the usual one. */
export function shown(role: Evidence['role'], exchange: Exchange, action?: Action): Evidence {
  const { node, client, request, reply, takenIn, repliedIn } = exchange;
  const asked = { request: formatBody(request), client };
  const usual: Action =
    repliedIn === undefined
      ? { kind: 'ignores-message', ...asked }
      : { kind: 'answers-message', ...asked, reply: formatBody(reply) };
  return evidence(role, { node, event: repliedIn ?? takenIn }, action ?? usual);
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

/** Time after which a client of Maelstrom gives up. */
const TIMEOUT_MS = 5_000;

/** The things that all clients of a run share. */
export interface ClientScene {
  readonly world: World;
  readonly router: Router;
  readonly forms: ReplyForms;
  /** All requests, in the order of their calls. */
  readonly history: Exchange[];
}

/** A client makes one request after the other, all to the same node. Partitions never cut a client off. */
export class Client {
  readonly node: SimNode;
  readonly #scene: ClientScene;
  /** Undefined after a request whose effect is open: the next one then comes from a new client, as in Maelstrom. */
  #name: string | undefined;
  #lastId = 0;

  constructor(scene: ClientScene, node: SimNode) {
    this.#scene = scene;
    this.node = node;
  }

  /** Resolves when the reply is there, or the time is over. */
  async request(request: Body, timeoutMs = TIMEOUT_MS): Promise<Exchange> {
    const { world, router, history } = this.#scene;
    const { node } = this;
    const client = (this.#name ??= `c${router.clients.size}`);
    const id = ++this.#lastId;
    const { nowMs: callAt, event: takenIn } = world;
    const exchange: Exchange = {
      client,
      id,
      node,
      request,
      reply: {},
      status: 'open',
      callAt,
      returnAt: callAt,
      takenIn,
    };
    history.push(exchange);
    const replied = new Promise<void>((resolve) => {
      router.clients.set(client, (reply) => {
        if (reply.in_reply_to !== id || exchange.repliedIn !== undefined) return;
        const delayMs = router.pipeMs();
        this.#take(exchange, reply, world.nowMs + delayMs);
        world.scheduler.scheduleTask(delayMs, resolve);
      });
    });
    world.scheduler.scheduleTask(router.pipeMs(), async () => {
      // A spread with an added field was prominent in profiles.
      const body = Object.assign({}, request, { msg_id: id });
      await router.deliver(node, { src: client, dest: node.spec.name, body });
      exchange.takenIn = world.event;
    });
    await within(world, timeoutMs, replied);
    if (exchange.repliedIn === undefined) router.expectLineEnded(node, callAt + timeoutMs / 2);
    router.clients.set(client, () => {});
    exchange.returnAt = world.nowMs;
    if (exchange.status === 'open') this.#name = undefined;
    return exchange;
  }

  #take(exchange: Exchange, reply: Body, returnAt: number): void {
    Object.assign(exchange, { reply, returnAt, repliedIn: this.#scene.world.event });
    if (reply.type !== 'error') {
      expectForm(exchange, this.#scene.forms);
      exchange.status = 'ok';
    } else if (DEFINITE_ERRORS.includes(reply.code)) exchange.status = 'refused';
  }
}

/** Type of a request → the fields of its reply. The reply to any other request may have any fields. */
export type ReplyForms = Readonly<Record<string, ReplyForm>>;

/** @throws PropertyViolated for a reply that Maelstrom's client would refuse. */
function expectForm(exchange: Exchange, forms: ReplyForms): void {
  const { request, reply } = exchange;
  const form = forms[String(request.type)];
  const refuse = (flaw: ReplyFlaw): never => {
    throw malformedReply(exchange, form ?? {}, flaw);
  };
  if (reply.type !== `${request.type}_ok`) refuse({ flaw: 'type' });
  if (form === undefined) return;
  for (const [field, name] of Object.entries(form)) {
    if (!(field in reply)) refuse({ flaw: 'absent', field });
    if (!FORMS[name].fits(reply[field], request)) refuse({ flaw: 'wrong', field });
  }
  if (reply.msg_id !== undefined && !isInteger(reply.msg_id)) refuse({ flaw: 'id', id: formatValue(reply.msg_id) });
  const extra = Object.keys(reply).find((name) => !ENVELOPE.includes(name) && !Object.hasOwn(form, name));
  if (extra !== undefined) refuse({ flaw: 'unexpected', field: formatValue(extra) });
}

export function malformedReply(exchange: Exchange, form: ReplyForm, flaw: ReplyFlaw): PropertyViolated {
  const evidence = [shown('mistake', exchange)];
  return new PropertyViolated(wellFormed, {
    kind: 'malformed-reply',
    exchange: seen(exchange),
    form,
    ...flaw,
    evidence,
  });
}
