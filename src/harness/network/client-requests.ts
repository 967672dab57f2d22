import type { SimNode } from '../nodes/sim-node.ts';
import type { Rpc } from './rpc.ts';

/**
 * The latest request of each client to each service. A copy of that request has the effect of a retry. A copy of an earlier
 * one has been overtaken, which cannot happen in labrpc to a client that waits for its calls.
 */
export class ClientRequests {
  readonly #latest = new Map<SimNode, Map<string, Rpc>>();

  onSend(rpc: Rpc): void {
    if (rpc.from.spec.isClient !== true) return;
    const ofClient = this.#latest.get(rpc.from) ?? new Map<string, Rpc>();
    this.#latest.set(rpc.from, ofClient.set(rpc.to.spec.program, rpc));
  }

  /** The request that has overtaken a copy; undefined if there is none. */
  overtakerOf({ from, to, method, args, isDuplicate }: Rpc): Rpc | undefined {
    const latest = isDuplicate ? this.#latest.get(from)?.get(to.spec.program) : undefined;
    return latest?.method === method && latest.args === args ? undefined : latest;
  }
}
