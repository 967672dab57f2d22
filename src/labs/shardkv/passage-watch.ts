import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { ServerGroup } from '../../testkit/servers/server-group.ts';

/** The driver's action at a passage. It may cut links, and stop servers of the sending group, but not of the other. */
type Act = () => void;

/** Is a message from one group to the other the one to act at? */
export type IsPassage = (from: ServerGroup, to: ServerGroup) => boolean;

/**
 * Sees messages pass from one group to another: requests as they arrive, replies as they leave. A shard travels with
 * one of them, whatever a submission calls its messages, and whether it pushes shards or pulls them.
 */
export class PassageWatch implements Observer {
  readonly #groupOf = new Map<SimNode, ServerGroup>();
  #expected: { isIt: IsPassage; act: Act } | undefined;

  constructor(groups: readonly ServerGroup[]) {
    for (const group of groups) {
      for (const server of group.servers) this.#groupOf.set(server, group);
    }
  }

  /** Acts at the next message that `isIt` picks, after its sender has sent it and before its receiver has seen it. */
  atNext(isIt: IsPassage, act: Act): void {
    this.#expected = { isIt, act };
  }

  onArrival(rpc: Rpc): void {
    this.#onPassage(rpc.from, rpc.to);
  }

  onReply(rpc: Rpc): void {
    this.#onPassage(rpc.to, rpc.from);
  }

  #onPassage(sender: SimNode, receiver: SimNode): void {
    const from = this.#groupOf.get(sender);
    const to = this.#groupOf.get(receiver);
    if (from === undefined || to === undefined || from === to) return;
    const expected = this.#expected;
    if (!expected?.isIt(from, to)) return;
    this.#expected = undefined;
    expected.act();
  }
}
