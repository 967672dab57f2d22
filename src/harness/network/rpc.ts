import type { SimNode } from '../nodes/sim-node.ts';

/** Stands for the sender's id in a message that has no reply, and of whose loss the sender never hears. */
export const ONE_WAY = -1;

/** One remote procedure call, from the request's departure to the reply's arrival. */
export interface Rpc {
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
  deliveredAtMs: number;
}

export type Request = Omit<Rpc, 'id' | 'isDuplicate' | 'deliveredAtMs'>;

export function newRpc(id: number, request: Request, isDuplicate: boolean): Rpc {
  const { from, fromIncarnation, senderRpcId, to, method, args } = request;
  return { id, from, fromIncarnation, senderRpcId, to, method, args, isDuplicate, deliveredAtMs: -1 };
}

export function hasArrived({ deliveredAtMs }: Rpc): boolean {
  return deliveredAtMs >= 0;
}
