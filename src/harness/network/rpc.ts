import type { SimNode } from '../nodes/sim-node.ts';

/** Stands for the sender's id in a message that has no reply, and of whose loss the sender never hears. */
export const ONE_WAY = -1;

/** One remote procedure call, from the request's departure to the reply's arrival. */
export class Rpc {
  /**
   * Unique in the run. The server is given this id, and names it in the reply. A duplicated request is an RPC of its
   * own.
   */
  readonly id: number;
  readonly from: SimNode;
  readonly fromIncarnation: number;
  /** The id that the sender gave: every node counts its own RPCs. */
  readonly senderRpcId: number;
  readonly to: SimNode;
  readonly method: string;
  /** JSON. */
  readonly args: string;
  /** The network made this copy: nobody waits for its reply. */
  readonly isDuplicate: boolean;
  /** Time at which the handler was called; -1 before. */
  deliveredAtMs = -1;

  get hasArrived(): boolean {
    return this.deliveredAtMs >= 0;
  }

  constructor(
    id: number,
    from: SimNode,
    senderRpcId: number,
    to: SimNode,
    method: string,
    args: string,
    isDuplicate: boolean,
    fromIncarnation = from.incarnation,
  ) {
    this.id = id;
    this.from = from;
    this.fromIncarnation = fromIncarnation;
    this.senderRpcId = senderRpcId;
    this.to = to;
    this.method = method;
    this.args = args;
    this.isDuplicate = isDuplicate;
  }
}
