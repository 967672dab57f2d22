import type { Rpc } from '../../harness/network/rpc.ts';
import { EVENT, type NodeEvent } from '../../harness/nodes/protocol.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import type { DeployedSystem } from './system.ts';

export interface Traffic {
  /** An RPC is two messages, its request and its reply. A one-sided operation is one. */
  messages: number;
  bytes: number;
  diskWrites: number;
}

/** Characters by which a text may be longer than when the system was idle, as the numbers in it grow. */
const GROWTH_CHARS = 8;

/**
 * Counts the traffic that requests cause. The meter first watches the idle system, and learns which fields its messages
 * have. Later, a message counts if it has something more, such as an AppendEntries with entries.
 *
 * Subtracting the idle rate would not do: an entry that replaces a heartbeat would cost nothing, and the luck of
 * Bitcoin's miners would outweigh a payment.
 */
export class TrafficMeter implements Observer {
  readonly #system: Pick<DeployedSystem, 'oneSided'>;
  /** The fields of idle messages, each with the length of its longest text. */
  readonly #idleFields = new Map<string, number>();
  /** The requests and replies that count, as {@link eventName} names their arrival. */
  readonly #counted = new Set<string>();
  readonly #diskWrites: number[];
  #oneSided: { operations: number; bytes: number };
  #traffic: Traffic = { messages: 0, bytes: 0, diskWrites: 0 };
  #isLearning = true;
  #writesWhenIdle = false;
  /** All RPCs so far, whether they count or not. */
  rpcs = 0;

  constructor(world: World, system: Pick<DeployedSystem, 'oneSided'>) {
    this.#system = system;
    this.#diskWrites = world.nodes.map(({ disk }) => disk.writes);
    this.#oneSided = this.#oneSidedNow();
    world.observers.add(this);
  }

  /** Returns the traffic since the last call. The first call returns the idle traffic, and ends the learning. */
  take(): Traffic {
    const [{ messages, bytes, diskWrites }, before] = [this.#traffic, this.#oneSided];
    this.#oneSided = this.#oneSidedNow();
    this.#traffic = { messages: 0, bytes: 0, diskWrites: 0 };
    if (this.#isLearning) this.#writesWhenIdle = diskWrites > 0;
    this.#isLearning = false;
    this.#counted.clear();
    return {
      messages: messages + this.#oneSided.operations - before.operations,
      bytes: bytes + this.#oneSided.bytes - before.bytes,
      diskWrites,
    };
  }

  onSend({ id, from, senderRpcId, to, method, args }: Rpc): void {
    this.rpcs++;
    const fields = [...fieldsOf(JSON.parse(args), `${to.spec.program} ${method}`)];
    const isNew = ([field, chars]: Field) => chars > (this.#idleFields.get(field) ?? -Infinity) + GROWTH_CHARS;
    if (this.#isLearning) {
      for (const [field, chars] of fields)
        this.#idleFields.set(field, Math.max(chars, this.#idleFields.get(field) ?? 0));
    } else if (!fields.some(isNew)) return;
    this.#counted.add(eventName(to, EVENT.rpc, id)).add(eventName(from, EVENT.reply, senderRpcId));
    this.#count(args);
  }

  onReply({ id, to }: Rpc, value: string): void {
    if (this.#counted.has(eventName(to, EVENT.rpc, id))) this.#count(value);
  }

  /** In a system that also writes when idle, a disk write counts if a message that counts has led to it. */
  onStepEnd(node: SimNode, { kind, id }: NodeEvent): void {
    const writes = node.disk.writes - (this.#diskWrites[node.id] ?? 0);
    if (writes === 0) return;
    this.#diskWrites[node.id] = node.disk.writes;
    if (!this.#writesWhenIdle || this.#counted.has(eventName(node, kind, id))) this.#traffic.diskWrites += writes;
  }

  #count(payload: string): void {
    this.#traffic.messages++;
    this.#traffic.bytes += Buffer.byteLength(payload);
  }

  #oneSidedNow(): { operations: number; bytes: number } {
    return this.#system.oneSided?.() ?? { operations: 0, bytes: 0 };
  }
}

function eventName(node: SimNode, kind: NodeEvent['kind'], id: number): string {
  return `${node.id} ${kind} ${id}`;
}

type Field = readonly [path: string, chars: number];

/** The elements of a list share their path. A message from Go is a single encoded text, so only its length tells. */
function* fieldsOf(value: unknown, path: string): Generator<Field> {
  yield [path, typeof value === 'string' ? value.length : 0];
  if (typeof value !== 'object' || value === null) return;
  for (const [name, part] of Object.entries(value))
    yield* fieldsOf(part, `${path}.${Array.isArray(value) ? '' : name}`);
}
