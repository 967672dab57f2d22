import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';

/**
 * Finds requests that wait at a server which has applied nothing since its term changed. The course's page lets a service notice a lost
 * leadership when the next entry is applied, and an idle group has no such entry. Only our instructions demand more.
 */
export class IdleWaits implements Observer {
  readonly #world: World;
  readonly #open = new Set<Rpc>();
  /** Server → the time of its last change of role, unless it has applied something since. */
  readonly #idleSinceMs = new Map<SimNode, number>();

  constructor(world: World) {
    this.#world = world;
  }

  get exist(): boolean {
    const waitsAt = (server: SimNode, sinceMs: number) => sinceMs < (this.#idleSinceMs.get(server) ?? 0);
    return (
      [...this.#open].some(({ to, deliveredAtMs }) => waitsAt(to, deliveredAtMs)) ||
      this.#world.pendingCalls.some(({ node, sinceMs }) => waitsAt(node, sinceMs))
    );
  }

  onArrival(rpc: Rpc): void {
    this.#open.add(rpc);
  }

  onReply(rpc: Rpc): void {
    this.#open.delete(rpc);
  }

  onStop(node: SimNode): void {
    for (const rpc of this.#open) if (rpc.to === node) this.#open.delete(rpc);
  }

  onRole(node: SimNode): void {
    this.#idleSinceMs.set(node, this.#world.nowMs);
  }

  onApply(node: SimNode): void {
    this.#idleSinceMs.delete(node);
  }
}
