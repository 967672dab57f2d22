import type { RecordedNode } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { ProcessNotes } from '../wasm/process-notes.ts';
import type { NotedEffects } from './noted-effects.ts';
import type { Frame, Server } from './noted-steps.ts';
import { jsonOf, nameOfEnd, type Values } from './noted-values.ts';

/** The node of a constructor that has made neither a Raft nor its result yet. */
export const UNBORN = -1;
const NODES_MAX = 500;

interface Entry {
  kind: string;
  name: string;
  /** True if its goroutine is in no other noted function. */
  isOutermost: boolean;
}

/**
 * Finds the services, clerks and workers of a process in the notes of a traced build (`src/languages/go/guest-trace/tool/entrances.go`). A
 * service belongs to the node of the Raft that its constructor makes. Any other result of a constructor is a node by itself.
 */
export class NotedServices {
  readonly #notes: ProcessNotes;
  readonly #effects: NotedEffects;
  readonly #servers: Server[];
  /** By the address of a constructor's result. */
  readonly #owners = new Map<number, Server>();

  /** @param servers those of the process, by label. New nodes are added to them. */
  constructor(notes: ProcessNotes, effects: NotedEffects, servers: Server[]) {
    this.#notes = notes;
    this.#effects = effects;
    this.#servers = servers;
  }

  /** The service whose constructor runs, if it has no node yet. */
  get unborn(): Server | undefined {
    return this.#acting?.node === UNBORN ? this.#acting : undefined;
  }

  /** The node for which the running goroutine works, even if it is unborn or killed. */
  get #acting(): Server | undefined {
    return this.#servers[this.#notes.labelOf(this.#notes.goroutine)];
  }

  enter(entry: Entry, values: Values): Frame {
    if (entry.kind === 'construct' || entry.kind === 'work') return this.#construct(entry);
    return entry.kind === 'call' ? this.#send(entry, values) : this.#enterMethod(entry, values);
  }

  /** A constructor returns. @param frames those of its goroutine. */
  onRoot([address, type]: Values, frames: readonly Frame[]): void {
    const server = this.#acting;
    const at = Number(address?.scalar);
    const root = this.#notes.rootAt?.(at);
    if (!server?.isBeingMade || root === undefined || server.roots?.includes(root)) return;
    const typeName = type?.bytes?.replace(/^.*\./, '') ?? '';
    const node = nodeOfType(typeName);
    // A server's constructor may make a clerk first.
    const isOutermost = frames.at(-1)?.label === server.label;
    if (server.node === UNBORN && (isOutermost || node.kind === 'server')) this.#start(server, node, typeName);
    server.roots = [root, ...(server.roots ?? []).filter(({ name }) => name !== root.name)];
    this.#owners.set(at, server);
  }

  #construct({ kind }: Entry): Frame {
    if (this.#acting || this.#servers.length >= NODES_MAX) return {};
    const label = this.#servers.length;
    const server: Server = { node: UNBORN, me: 0, label, isUp: false, hasService: true, isBeingMade: kind !== 'work' };
    this.#servers.push(server);
    if (kind === 'work') this.#start(server, { name: 'worker', kind: 'server' });
    const onReturn = () => {
      server.isBeingMade = false;
    };
    return { label, onReturn };
  }

  #start(server: Server, node: RecordedNode, type?: string): void {
    const { steps } = this.#effects;
    Object.assign(server, { node: steps.cluster.addNode(node, type), isUp: true, lacksRaft: true });
    steps.begin(server, 'boot');
  }

  /** @param name `call` for the function with which MapReduce's workers use net/rpc. */
  #send({ name }: Entry, [end, methodName, args]: Values): Frame {
    const server = this.#acting;
    const clientEnd = nameOfEnd(end);
    const method = methodName?.bytes ?? '';
    const to = this.#effects.steps.cluster.receiverOf(clientEnd, method);
    // The tester of 2026 has a Call for its own traffic, and one around that of labrpc.
    if (!server?.isUp || to === undefined || (clientEnd === 'null' && name !== 'call')) return {};
    const onEnd = this.#effects.send(server, { to, method, args: jsonOf(args), clientEnd });
    const onReturn = ([ok, reply]: Values) => onEnd(ok?.target?.scalar === 'true' ? jsonOf(reply) : undefined);
    return { server, label: -1, onReturn };
  }

  #enterMethod({ kind, name, isOutermost }: Entry, [receiver, ...given]: Values): Frame {
    const effects = this.#effects;
    const acting = this.#acting;
    const server = this.#owners.get(receiver?.address ?? 0);
    // The goroutines of net/rpc inherit the label of the constructor.
    const isFromOutside = !acting || (acting.lacksRaft && kind === 'handle' && isOutermost);
    if (isFromOutside && kind === 'method' && server === undefined && given.length > 0) effects.hasUnseenCalls = true;
    if (!server?.isUp || !isFromOutside) return {};
    // A service's Kill calls that of its Raft, which stops the node.
    if (kind === 'stop') return server.lacksRaft ? { server } : {};
    const { label } = server;
    if (kind === 'handle') {
      const onEnd = effects.handle(server, name, jsonOf(given[0]), true);
      return { server, label, onReturn: ([reply]) => onEnd(jsonOf(reply)) };
    }
    if (kind !== 'method' || (given.length === 0 && !server.lacksRaft)) return { server, label };
    const onEnd = effects.operate(server, name, given.map(jsonOf));
    return { server, label, onReturn: (results) => onEnd(results.map(jsonOf)) };
  }
}

/** The handouts name these types, so `KVServer` is a "kv server", and `Clerk` and `Lock` are clients. */
function nodeOfType(type: string): RecordedNode {
  if (/^(Coordinator|Master)$/.test(type)) return { name: 'coordinator', kind: 'server' };
  if (!type.endsWith('Server')) return { name: 'client', kind: 'client' };
  return { name: type.replace(/(?<=.)Server$/, ' server').toLowerCase(), kind: 'server' };
}
