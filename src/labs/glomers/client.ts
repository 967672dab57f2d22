import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { ReplyFlaw } from '../../testkit/lab-test/observations/glomers.ts';
import { formatValue } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import { FORMS, type ReplyForm } from '../../testkit/lab-test/observations/reply-forms.ts';
import {
  type Body,
  DEFINITE_ERRORS,
  ENVELOPE,
  isInteger,
} from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { wellFormed } from './contract.ts';
import { type Exchange, seen, shown } from './exchange.ts';
import type { Router } from './router.ts';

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
      // A spread with an added field was prominent in profiles on Node 20.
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
