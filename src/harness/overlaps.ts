import { EVENT, type NodeEvent, OVERLAP } from './nodes/protocol.ts';
import type { SimEvent } from './simulation/scheduler.ts';

/** The methods that the course's tests call from several goroutines at once: Raft's `Start`, and `Submit` of rsm. */
const CONCURRENT_METHODS = ['start', 'submit'];

/** Finds the calls that a test makes of one node at one moment. A node in Go lets them overlap (`src/languages/go/guest/node/overlap.go`). */
export class Overlaps {
  /** The latest of such calls, by node. */
  readonly #latest = new Map<SimEvent['node'], SimEvent>();

  add(call: SimEvent): void {
    if (CONCURRENT_METHODS.includes(call.method)) this.#latest.set(call.node, call);
  }

  /** The event as its node gets it. The trace has the original. */
  marked(event: SimEvent & NodeEvent): NodeEvent {
    const { kind, id, method, json, node } = event;
    if (kind !== EVENT.call || !CONCURRENT_METHODS.includes(method)) return event;
    const latest = this.#latest.get(node);
    if (latest === event) this.#latest.delete(node);
    const isFollowed = latest !== event && latest?.atMs === event.atMs;
    return { kind, id, detail: isFollowed ? OVERLAP.followed : OVERLAP.last, method, json };
  }
}
