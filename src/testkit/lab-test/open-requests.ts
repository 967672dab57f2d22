import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';

/** The requests whose handlers have not returned. If a link is disabled, the network discards replies unseen, and their requests stay open. */
export class OpenRequests implements Observer {
  /** Request → the event of its arrival. */
  readonly all = new Map<Rpc, number>();
  /** Called when the last one has been answered. */
  onAnswered: (() => void) | undefined;
  readonly #world: World;
  readonly #isWatched: (rpc: Rpc) => boolean;

  constructor(world: World, isWatched: (rpc: Rpc) => boolean) {
    this.#world = world;
    this.#isWatched = isWatched;
    world.observers.add(this);
  }

  onArrival(rpc: Rpc): void {
    if (rpc.to.isAlive && this.#isWatched(rpc)) this.all.set(rpc, this.#world.event);
  }

  onReply(rpc: Rpc): void {
    if (this.all.delete(rpc) && this.all.size === 0) this.onAnswered?.();
  }

  onStop(node: SimNode): void {
    for (const rpc of this.all.keys()) if (rpc.to === node) this.all.delete(rpc);
  }
}
