import type { KvClerk } from '../../testkit/key-value/kv-clerk.ts';
import { background } from '../../testkit/lab-test/background.ts';
import type { ShardKvCluster } from './cluster.ts';

/** One operation of a client; `n` counts them. */
export type Step = (clerk: KvClerk, client: number, n: number) => Promise<unknown>;

/** Appends to the client's own key: client 3 writes key '3', and so shard 1. */
export const appendToOwnKey: Step = (clerk, client, n) => clerk.append(String(client), `x ${client} ${n} y`);

const POLL_MS = 10;

/** Clients that issue one operation after the other until they are told to stop. */
export class ClientLoad {
  readonly #cluster: ShardKvCluster;
  readonly #clients: readonly Promise<void>[];
  /** The number of clients that have completed an operation. */
  #busy = 0;
  #isStopped = false;

  /** @param pauseMs between two operations of a client. */
  constructor(cluster: ShardKvCluster, { clients, pauseMs }: { clients: number; pauseMs: number }, step: Step) {
    this.#cluster = cluster;
    const count = cluster.world.variation.clients ?? clients;
    this.#clients = Array.from({ length: count }, (_, client) => background(this.#run(client, pauseMs, step)));
  }

  /** Waits until every client has completed an operation: before the first one it may look for its group for a while. */
  async untilBusy(): Promise<void> {
    await this.#until(() => this.#busy === this.#clients.length);
  }

  /**
   * Lets every client finish the operation that it has begun. Clients of a slow service first go on until there are that
   * many operations.
   */
  async stop(leastOperations = this.#cluster.leastOperations): Promise<void> {
    const { history } = this.#cluster;
    await this.#until(() => history.completed >= leastOperations);
    this.#isStopped = true;
    await this.#cluster.soon(Promise.all(this.#clients));
  }

  async #until(condition: () => boolean): Promise<void> {
    const wait = async () => {
      while (!condition()) await this.#cluster.sleep(POLL_MS);
    };
    await this.#cluster.soon(wait());
  }

  async #run(client: number, pauseMs: number, step: Step): Promise<void> {
    const clerk = this.#cluster.clerk();
    for (let n = 0; !this.#isStopped; n++) {
      await step(clerk, client, n);
      if (n === 0) this.#busy++;
      await this.#cluster.sleep(pauseMs);
    }
  }
}
