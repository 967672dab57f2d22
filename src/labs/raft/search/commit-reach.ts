import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { cut } from '../../../testkit/lab-test/observations/queries.ts';
import { commitNeedsMajority } from '../../../testkit/raft/contract.ts';
import type { RaftCluster } from '../cluster.ts';

/**
 * Checks that a command is applied only after news of it could have reached a majority. It keeps vector clocks, and reads
 * no message: any request that arrives may carry everything that its sender knows, and so may the reply.
 */
export class CommitReach implements Observer {
  readonly #cluster: RaftCluster;
  /** Server → for each server, the last of its events that may be known. */
  readonly #clocks: number[][];
  /** A command that is unique in the run, as JSON → the server that got it, and that event. */
  readonly #origins = new Map<string, { id: number; event: number }>();

  constructor(cluster: RaftCluster) {
    this.#cluster = cluster;
    this.#clocks = cluster.servers.map(() => cluster.servers.map(() => 0));
    cluster.world.observers.add(this);
  }

  /** Notes that a server gets a command now. */
  onSubmit({ id }: SimNode, command: string): void {
    this.#origins.set(JSON.stringify(command), { id, event: this.#cluster.world.event });
  }

  onArrival({ from, to }: Rpc): void {
    this.#tell(from, to);
  }

  onReply({ from, to }: Rpc): void {
    this.#tell(to, from);
  }

  onApply(node: SimNode, index: number, command: string): void {
    const origin = this.#origins.get(command);
    if (origin === undefined) return;
    this.#origins.delete(command);
    const { servers } = this.#cluster;
    const reached = servers.filter(({ id }) => id === origin.id || this.#clocks[id]![origin.id]! > origin.event);
    if (2 * reached.length > servers.length) return;
    this.#cluster.fail(commitNeedsMajority, {
      kind: 'applied-too-early',
      node: node.spec.name,
      index,
      command: cut(command),
      size: servers.length,
      despite: reached.map(({ spec }) => spec.name),
      evidence: this.#cluster.log.firstApplied(index),
    });
  }

  #tell(from: SimNode, to: SimNode): void {
    const [known, learned] = [this.#clocks[from.id]!, this.#clocks[to.id]!];
    known[from.id] = this.#cluster.world.event;
    for (const [id, event] of known.entries()) learned[id] = Math.max(learned[id]!, event);
  }
}
