import type { Rpc } from './network/rpc.ts';
import type { SimNode } from './nodes/sim-node.ts';
import type { Observer } from './observer.ts';
import type { SimEvent } from './simulation/scheduler.ts';
import { abbreviate } from './trace/abbreviate.ts';
import type { World } from './world.ts';

/** A reply that a server has sent. Nodes have their names, and values are abbreviated. */
export interface LastReply {
  server: string;
  method: string;
  value: string;
}

/** A call of the test that has not returned. */
export interface WaitingCall {
  node: string;
  method: string;
  args: string;
  sinceMs: number;
  /** The last one to the node since the call. */
  reply: LastReply | undefined;
}

/** The things that a run is doing at one moment. */
export interface Activity {
  atMs: number;
  /** The event that a node handles now, or has handled last. */
  step: { node: string; kind: SimEvent['kind']; method: string } | undefined;
  /** The oldest ones. */
  waiting: readonly WaitingCall[];
  /** The number of all RPCs, and the method that most of them have called. */
  rpcs: number;
  commonest: { method: string; rpcs: number; reply: LastReply | undefined } | undefined;
}

const WAITING_MAX = 3;
/** A submission can make up any number of names. */
const METHODS_MAX = 100;
/** A longer reply is shown by its beginning. It could be nested too deeply to be read. */
const VALUE_CHARS_MAX = 4_000;

interface Replied {
  rpc: Rpc;
  value: string;
  atMs: number;
}

/** Keeps what is needed to tell the {@link Activity} of a run that cannot be repeated, because it takes too long. */
export class ActivityLog implements Observer {
  readonly #world: World;
  readonly #methods = new Map<string, { rpcs: number; last?: Replied }>();
  readonly #lastTo = new Map<SimNode, Replied>();
  #rpcs = 0;

  constructor(world: World) {
    this.#world = world;
  }

  onSend({ method }: Rpc): void {
    this.#rpcs++;
    const counted = this.#methods.get(method);
    if (counted !== undefined) counted.rpcs++;
    else if (this.#methods.size < METHODS_MAX) this.#methods.set(method, { rpcs: 1 });
  }

  onReply(rpc: Rpc, value: string): void {
    const replied = { rpc, value, atMs: this.#world.nowMs };
    const counted = this.#methods.get(rpc.method);
    if (counted !== undefined) counted.last = replied;
    if (!rpc.isDuplicate) this.#lastTo.set(rpc.from, replied);
  }

  read(): Activity {
    const world = this.#world;
    const { step } = world;
    const waiting = world.pendingCalls.slice(0, WAITING_MAX).map(({ node, method, args, sinceMs }) => {
      const last = this.#lastTo.get(node);
      const reply = shown(last !== undefined && last.atMs > sinceMs ? last : undefined);
      return { node: node.spec.name, method, args: listed(args), sinceMs, reply };
    });
    const [first] = [...this.#methods].sort(([, a], [, b]) => b.rpcs - a.rpcs);
    return {
      atMs: world.nowMs,
      step: step?.node && { node: world.node(step.node.id).spec.name, kind: step.kind, method: step.method },
      waiting,
      rpcs: this.#rpcs,
      commonest: first && { method: first[0], rpcs: first[1].rpcs, reply: shown(first[1].last) },
    };
  }
}

function shown(replied: Replied | undefined): LastReply | undefined {
  return (
    replied && {
      server: replied.rpc.to.spec.name,
      method: replied.rpc.method,
      value: abbreviate(replied.value.slice(0, VALUE_CHARS_MAX)),
    }
  );
}

/** @param args a list in JSON. */
function listed(args: string): string {
  return (JSON.parse(args) as unknown[]).map((value) => abbreviate(JSON.stringify(value))).join(', ');
}
