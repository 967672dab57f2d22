import type { RandomStream } from '../../base/random.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';

const LONGEST_MS = 20;

/** The service above a Raft server, which needs some time for every message. */
export class SlowService implements Observer {
  readonly #world: World;
  readonly #random: RandomStream;
  /** A server whose service is held → what its service does when it goes on. */
  readonly #held = new Map<SimNode, (() => void)[]>();

  constructor(world: World) {
    this.#world = world;
    this.#random = world.stream('service');
  }

  onApply(node: SimNode, _index: number, _command: string, applyId: number): void {
    const { incarnation } = node;
    const take = () => {
      this.#world.scheduler.scheduleTask(this.#random.between(0, LONGEST_MS), () => {
        if (node.incarnation === incarnation) this.#world.acknowledgeApply(node, applyId);
      });
    };
    const waiting = this.#held.get(node);
    if (waiting === undefined) take();
    else waiting.push(take);
  }

  /** The servers whose services are held. */
  get held(): SimNode[] {
    return [...this.#held.keys()];
  }

  /** Lets a server's service stay busy with its next message. @returns what ends it. */
  hold(node: SimNode): () => void {
    const waiting: (() => void)[] = [];
    this.#held.set(node, waiting);
    return () => {
      this.#held.delete(node);
      for (const take of waiting) take();
    };
  }
}
