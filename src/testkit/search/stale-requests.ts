import type { RandomStream } from '../../base/random.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { Cluster } from '../servers/cluster.ts';
import type { Triggers } from './triggers.ts';

/** A request, and the time at which it was sent. */
export interface SentRequest {
  rpc: Rpc;
  sentAtMs: number;
}

/** Delivers a request once more. */
export function deliverAgain({ faults }: Cluster, { rpc, sentAtMs }: SentRequest): void {
  const { from, to, fromIncarnation, senderRpcId, method, args } = rpc;
  faults.inject({ kind: 'duplicate', from: from.id, to: to.id, fromIncarnation, senderRpcId, method, args, sentAtMs });
}

const KEPT_MAX = 4;
/** A program can invent any number of method names. */
const KINDS_MAX = 8;

/**
 * Keeps the last few requests of each kind that a node was sent, also those that got lost. So a request can arrive late at
 * just the right moment, although nobody knew that when it was sent.
 */
export class StaleRequests implements Observer {
  readonly #cluster: Cluster;
  readonly #triggers: Triggers;
  readonly #kept = new Map<SimNode, Map<string, SentRequest[]>>();

  constructor(cluster: Cluster, triggers: Triggers) {
    this.#cluster = cluster;
    this.#triggers = triggers;
    cluster.world.observers.add(this);
  }

  onSend(rpc: Rpc): void {
    const kinds = this.#kept.get(rpc.to) ?? new Map<string, SentRequest[]>();
    const kind = `${rpc.method} ${this.#triggers.hasPayload(rpc)}`;
    const kept = kinds.get(kind) ?? [];
    if (kept.at(-1)?.rpc.args === rpc.args || (kept.length === 0 && kinds.size === KINDS_MAX)) return;
    if (kept.push({ rpc, sentAtMs: this.#cluster.world.nowMs }) > KEPT_MAX) kept.shift();
    this.#kept.set(rpc.to, kinds.set(kind, kept));
  }

  /** Delivers one of them to a node, for some of the kinds. */
  deliverSome(node: SimNode, random: RandomStream): void {
    for (const kept of node.isAlive ? (this.#kept.get(node)?.values() ?? []) : []) {
      if (random.chance(0.5)) deliverAgain(this.#cluster, random.pick(kept));
    }
  }
}
