import type { RandomStream } from '../../base/random.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { Cluster } from '../servers/cluster.ts';
import { someOf } from './draws.ts';
import type { Triggers } from './triggers.ts';

/** A request, and the time at which it was sent. */
export interface SentRequest {
  rpc: Rpc;
  sentAtMs: number;
  /** The method of its receiver's request, if it was sent in answer to one. */
  answers?: string;
}

/** Delivers a request once more. */
export function deliverAgain({ faults }: Cluster, { rpc, sentAtMs }: SentRequest): void {
  const { from, to, fromIncarnation, senderRpcId, method, args } = rpc;
  faults.inject({ kind: 'duplicate', from: from.id, to: to.id, fromIncarnation, senderRpcId, method, args, sentAtMs });
}

/** The requests of a kind that are kept for a node, and the kinds: a program can invent any number of method names. */
const RECENT = { requests: 4, kinds: 8 };
const OF_ANY_AGE = { requests: 6, kinds: 24 };
const FEW = 4;

/**
 * Keeps the last few requests of each kind that a node was sent, also those that got lost. So a request can arrive late at
 * just the right moment, although nobody knew that when it was sent.
 */
export class StaleRequests implements Observer {
  readonly #cluster: Cluster;
  readonly #triggers: Triggers;
  readonly #kept = new Map<SimNode, Map<string, SentRequest[]>>();
  readonly #evictions: RandomStream | undefined;
  #handled: { rpc: Rpc; event: number } | undefined;

  /** @param keepsOld true if a new request takes the place of any other, so that some of much earlier rounds stay. */
  constructor(cluster: Cluster, triggers: Triggers, keepsOld = false) {
    this.#evictions = keepsOld ? cluster.world.stream('stale requests') : undefined;
    this.#cluster = cluster;
    this.#triggers = triggers;
    cluster.world.observers.add(this);
  }

  onArrival(rpc: Rpc): void {
    this.#handled = { rpc, event: this.#cluster.world.event };
  }

  onSend(rpc: Rpc): void {
    const { event, nowMs } = this.#cluster.world;
    const asked = this.#handled?.event === event && this.#handled.rpc.from === rpc.to ? this.#handled.rpc : undefined;
    const kinds = this.#kept.get(rpc.to) ?? new Map<string, SentRequest[]>();
    const kind = `${rpc.method} ${this.#triggers.hasPayload(rpc)}`;
    const kept = kinds.get(kind) ?? [];
    const most = this.#evictions ? OF_ANY_AGE : RECENT;
    if (kept.at(-1)?.rpc.args === rpc.args || (kept.length === 0 && kinds.size === most.kinds)) return;
    if (kept.push({ rpc, sentAtMs: nowMs, ...(asked && { answers: asked.method }) }) > most.requests)
      kept.splice(this.#evictions?.int(0, most.requests - 1) ?? 0, 1);
    this.#kept.set(rpc.to, kinds.set(kind, kept));
  }

  /** Delivers some of the answers to a node's earlier requests with this method. */
  deliverAnswers({ from, method }: Rpc, random: RandomStream): void {
    const kept = [...(this.#kept.get(from)?.values() ?? [])].flat().filter(({ answers }) => answers === method);
    for (const request of kept) if (random.chance(0.6)) deliverAgain(this.#cluster, request);
  }

  /** Delivers one of them to a node, for each of a few kinds. */
  deliverFew(node: SimNode, random: RandomStream): void {
    const kinds = node.isAlive ? [...(this.#kept.get(node)?.values() ?? [])] : [];
    for (const kept of someOf(random, kinds, FEW)) deliverAgain(this.#cluster, random.pick(kept));
  }

  /** Delivers one of them to a node, for some of the kinds. */
  deliverSome(node: SimNode, random: RandomStream): void {
    for (const kept of node.isAlive ? (this.#kept.get(node)?.values() ?? []) : []) {
      if (random.chance(0.5)) deliverAgain(this.#cluster, random.pick(kept));
    }
  }
}
