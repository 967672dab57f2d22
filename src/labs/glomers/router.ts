import { inAscii } from '../../base/in-ascii.ts';
import { log } from '../../base/portable-math.ts';
import type { RandomStream } from '../../base/random.ts';
import { shownLine } from '../../base/shown-text.ts';
import { ONE_WAY, type Rpc } from '../../harness/network/rpc.ts';
import { STANDALONE } from '../../harness/nodes/protocol.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { evidence, PropertyViolated, type Sighting } from '../../testkit/lab-test/failure.ts';
import { type OutputFlaw, wordsOfFlaw } from '../../testkit/lab-test/observations/glomers.ts';
import { formatBody, formatValue, typeOf } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import {
  type Body,
  isInteger,
  type Message,
  messageOf,
  parseLine,
  writeExactly,
} from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { PIPE_MS } from '../../testkit/lab-test/observed-run/recorded-exchanges.ts';
import { wellFormed } from './contract.ts';
import { makeServices, type Service } from './services.ts';
import type { Settings } from './settings.ts';

/** Limit of the lines between nodes that are kept to explain a loss. */
const KEPT_CHARS_MAX = 40_000_000;
const LOGGED_CHARS_MAX = 10_000;
const BOUNCES_MAX = 1_000;
const FIELDS = ['src', 'dest', 'body', 'id'];
/** Some programs open a log in the home of their user. */
const ENVIRONMENT = { HOME: '/home/node', USER: 'node' };

/** A message from one node to another. */
export interface Sent extends Sighting {
  to: SimNode;
  atMs: number;
  line: string;
  isLost: boolean;
}

/** Takes the lines that nodes write to their receivers: other nodes, over the world's network; services; clients. */
export class Router {
  readonly nodes: readonly SimNode[];
  /** Number of messages between nodes, and between nodes and services. */
  serverMessages = 0;
  /** All messages between nodes; undefined once they are too many to keep. */
  sent: Sent[] | undefined = [];
  readonly usedServices = new Set<string>();
  /** Name of a client → the function that takes its messages. */
  readonly clients = new Map<string, (body: Body, from: SimNode) => void>();
  readonly #world: World;
  readonly #settings: Settings;
  readonly #random: RandomStream;
  readonly #services: ReadonlyMap<string, Service>;
  readonly #byName: ReadonlyMap<string, SimNode>;
  /** Sender and receiver → the time at which the last message between them arrives. */
  readonly #lastArrivalMs = new Map<string, number>();
  /** Messages that wait for a node which has not got `init` yet. */
  readonly #early: Map<SimNode, Message[]>;
  /** A line on its way → the number of replies in the row that it ends. */
  readonly #bounces = new Map<string, number>();
  /** A node → the step since which its standard output has a line without an end. */
  readonly #unended = new Map<SimNode, { event: number; atMs: number }>();
  #keptChars = 0;
  #arrival: { rpc: Rpc; event: number } | undefined;

  constructor(world: World, settings: Settings) {
    this.#world = world;
    this.#settings = settings;
    this.#random = world.stream('pipes');
    this.#services = makeServices(world.stream('services'));
    this.nodes = settings.nodes.map((name, i) =>
      world.addNode({ name, program: STANDALONE, options: { pid: 100 + i, args: settings.args, env: ENVIRONMENT } }),
    );
    this.#byName = new Map(this.nodes.map((node) => [node.spec.name, node]));
    this.#early = new Map(this.nodes.map((node) => [node, []]));
    world.observers.add({
      onObserve: (node, topic, json) => {
        if (topic === 'unended') this.#unended.set(node, { event: world.event, atMs: world.nowMs });
        else this.#route(node, JSON.parse(json));
      },
      onArrival: (rpc) => {
        this.#arrival = { rpc, event: world.event };
        this.#log(rpc.to.spec.name, 'gets', rpc.args);
      },
    });
  }

  pipeMs(): number {
    return this.#random.between(...PIPE_MS);
  }

  /** Writes a message to a node's standard input, now. Resolves in the event in which the node takes it. */
  deliver(node: SimNode, message: Message): Promise<unknown> {
    const line = writeExactly(message);
    if (!this.#byName.has(message.src)) this.#log(message.src, 'sends', line);
    this.#log(message.dest, 'gets', line);
    // Long numbers are exact only in the line.
    const argument = /\d{16}/.test(line) ? JSON.stringify(line) : line;
    const taken = this.#world.callWithJson(node, methodOf(message.body), `[${argument}]`);
    const early = this.#early.get(node) ?? [];
    this.#early.delete(node);
    for (const waiting of early) void this.deliver(node, waiting);
    return taken;
  }

  /** @throws PropertyViolated if a node began a line before a time, and has not ended it. */
  expectLineEnded(node: SimNode, beforeMs: number): void {
    const begun = this.#unended.get(node);
    if (begun === undefined || begun.atMs > beforeMs) return;
    throw this.#malformed(node, { flaw: 'unended', sinceMs: begun.atMs, nowMs: this.#world.nowMs }, begun.event);
  }

  #route(node: SimNode, written: unknown): void {
    this.#unended.delete(node);
    const text = typeof written === 'string' ? written : '';
    const message = readMessage(text);
    if ('flaw' in message) throw this.#malformed(node, message);
    const { src, dest, body } = message;
    // The receiver gets an id of the network's in place of the sender's.
    const line = message.id === undefined ? text : writeExactly({ src, dest, body });
    const [other, service, client] = [this.#byName.get(dest), this.#services.get(dest), this.clients.get(dest)];
    this.#log(node.spec.name, 'sends', text);
    // A node may pass a request on under the name of its client.
    if (!this.#exists(src)) throw this.#unknownName(node, 'sender', body, src);
    if (service !== undefined || client !== undefined) this.#log(dest, 'gets', line);
    if (other !== undefined) this.#send(node, other, message, line);
    else if (service !== undefined) this.#ask(node, service, message);
    else if (client !== undefined) client(body, node);
    else throw this.#unknownName(node, 'receiver', body, dest);
  }

  #exists(name: string): boolean {
    return this.#byName.has(name) || this.clients.has(name) || this.#services.has(name);
  }

  #unknownName(node: SimNode, flaw: 'sender' | 'receiver', body: Body, name: string): PropertyViolated {
    const names = { nodes: this.#settings.nodes, services: [...this.#services.keys()] };
    return this.#malformed(node, { flaw, type: typeOf(body), name: formatValue(name), ...names });
  }

  #send(node: SimNode, to: SimNode, message: Message, line: string): void {
    const { network, event, nowMs } = this.#world;
    this.serverMessages++;
    const early = this.#early.get(to);
    if (early !== undefined) return void early.push({ src: message.src, dest: message.dest, body: message.body });
    const { isEnabled, isCut } = network.link(node.id, to.id);
    this.#keptChars += line.length;
    if (this.#keptChars > KEPT_CHARS_MAX) this.sent = undefined;
    this.sent?.push({ event, node, to, atMs: nowMs, line, isLost: !isEnabled || isCut });
    const delayMs = this.#delayMs(node.spec.name, to.spec.name);
    network.updateLink(node.id, to.id, { latencyMs: [delayMs, delayMs] });
    // The arguments of an RPC reach a Go program with one byte for each character.
    const args = inAscii(line);
    this.#countBounce(message, args);
    network.send(node, ONE_WAY, to, methodOf(message.body), args);
  }

  /**
   * Finds a reply that two nodes send to and fro for ever, such as the error for an unknown type. Each such reply makes
   * thousands of events in a virtual second, so the run would take many minutes.
   */
  #countBounce({ dest, body }: Message, line: string): void {
    if (body.in_reply_to === undefined || this.#arrival?.event !== this.#world.event) return;
    const { rpc, event } = this.#arrival;
    if (rpc.method !== body.type || rpc.from.spec.name !== dest) return;
    const count = (this.#bounces.get(rpc.args) ?? 0) + 1;
    this.#bounces.delete(rpc.args);
    this.#bounces.set(line, count);
    if (count < BOUNCES_MAX) return;
    throw new PropertyViolated(wellFormed, {
      kind: 'reply-loop',
      node: rpc.to.spec.name,
      other: dest,
      count,
      last: formatBody(body),
      evidence: [evidence('mistake', { event, node: rpc.to }, { kind: 'echoes-type', type: typeOf(body) })],
    });
  }

  #ask(node: SimNode, service: Service, { src, dest, body }: Message): void {
    const { scheduler } = this.#world;
    const { name } = node.spec;
    this.serverMessages += 2;
    this.usedServices.add(dest);
    scheduler.scheduleTask(this.#delayMs(name, dest), () => {
      const reply = { src: dest, dest: src, body: service(body, src) };
      reply.body.in_reply_to = body.msg_id ?? null;
      scheduler.scheduleTask(this.#delayMs(dest, src), () => {
        const asker = this.#byName.get(src);
        if (asker !== undefined) void this.deliver(asker, reply);
        else this.clients.get(src)?.(reply.body, node);
      });
    });
  }

  #delayMs(from: string, to: string): number {
    const { latencyMs, latencyDist } = this.#settings;
    if (latencyMs > 0 && latencyDist !== 'constant') {
      const draw = this.#random.float();
      return this.pipeMs() + latencyMs * (latencyDist === 'uniform' ? 2 * draw : -log(1 - draw));
    }
    // With a constant latency, messages keep their order, as in Maelstrom.
    // Maelstrom rounds its waits down, so that six hops of 100 ms stay below a target of 600 ms.
    const waitMs = Math.max(0, latencyMs - 1);
    const [way, { nowMs }] = [`${from} ${to}`, this.#world];
    const arrivalMs = Math.max(nowMs + waitMs + this.pipeMs(), (this.#lastArrivalMs.get(way) ?? 0) + 0.001);
    this.#lastArrivalMs.set(way, arrivalMs);
    return arrivalMs - nowMs;
  }

  #log(name: string, moment: keyof Settings['logs'], line: string): void {
    if (this.#settings.logs[moment]) this.#world.log(name, moment, shownLine(line, LOGGED_CHARS_MAX));
  }

  #malformed(node: SimNode, flaw: OutputFlaw, event = this.#world.event): PropertyViolated {
    return new PropertyViolated(wellFormed, {
      kind: 'invalid-output',
      node: node.spec.name,
      event,
      ...flaw,
      evidence: [
        evidence('mistake', { event, node }, { kind: 'writes-invalid-output', flaw: wordsOfFlaw(flaw).message }),
      ],
    });
  }
}

function methodOf({ type }: Body): string {
  return typeof type === 'string' && /^[\w-]{1,60}$/.test(type) ? type : 'message';
}

/** Reads a line of a node's standard output. @see the schema Message in Maelstrom's net.clj */
function readMessage(line: string): (Message & { id?: unknown }) | OutputFlaw {
  const fields = parseLine(line);
  const { id = 0 } = fields ?? {};
  if (fields === undefined && areJoined(line)) return { flaw: 'joined', line: shownLine(line) };
  if (fields === undefined || messageOf(fields) === undefined) return { flaw: 'no message', line: shownLine(line) };
  const extra = Object.keys(fields).find((name) => !FIELDS.includes(name));
  if (extra !== undefined) return { flaw: 'field', line: shownLine(line), field: formatValue(extra) };
  return isInteger(id) ? (fields as unknown as Message) : { flaw: 'id', line: shownLine(line) };
}

function areJoined(line: string): boolean {
  const parted = line.replaceAll(/\}\s*\{/g, '},{');
  return parted !== line && parseLine(`{"all":[${parted}]}`) !== undefined;
}
