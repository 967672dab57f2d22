import { serverHasTheData } from '../../contract/services.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { type Clock, evidence } from '../lab-test/evidence.ts';
import { PropertyViolated } from '../lab-test/failure.ts';

/** A clerk knows that a version is outdated once it has seen a later one. */
const KNOWN_WITHOUT_ASKING = '"ErrVersion"';

/** A client has sent at least one RPC for each operation that has returned. */
export class AsksServer implements Observer {
  readonly #clock: Clock;
  readonly #server: SimNode;
  /** Client → its RPCs, less its operations that have returned. */
  readonly #credit = new Map<SimNode, number>();

  constructor(clock: Clock, server: SimNode) {
    this.#clock = clock;
    this.#server = server;
  }

  onSend({ from }: Rpc): void {
    this.#credit.set(from, (this.#credit.get(from) ?? 0) + 1);
  }

  onReturn(node: SimNode, method: string, _args: string, value: string): void {
    if (node === this.#server || value === KNOWN_WITHOUT_ASKING) return;
    const credit = this.#credit.get(node) ?? 0;
    if (credit > 0) {
      this.#credit.set(node, credit - 1);
      return;
    }
    throw new PropertyViolated(serverHasTheData, {
      kind: 'returned-without-rpc',
      node: node.spec.name,
      method,
      evidence: [
        evidence('mistake', { node, event: this.#clock.event }, `returns from ${method}, and has sent no RPC`),
      ],
    });
  }
}
