import type { SimNode } from '../harness/nodes/sim-node.ts';
import type { Stage } from './stage.ts';

/** A transaction of two-phase commit, Spanner or FaRM that a script moves forward step by step. A client has one at a time. */
export class ManualTransaction {
  readonly #stage: Stage;
  readonly #client: SimNode;

  constructor(stage: Stage, client: SimNode) {
    this.#stage = stage;
    this.#client = client;
  }

  #call(method: string, ...args: unknown[]): Promise<unknown> {
    return this.#stage.call(this.#client, method, 1, ...args);
  }

  read(key: string): Promise<string | null> {
    return this.#call('txRead', key) as Promise<string | null>;
  }

  async write(key: string, value: string): Promise<void> {
    await this.#call('txWrite', key, value);
  }

  async increment(key: string): Promise<void> {
    await this.write(key, String(Number(await this.read(key)) + 1));
  }

  /** @returns false when the transaction has been aborted. */
  commit(): Promise<boolean> {
    return this.#call('txCommit') as Promise<boolean>;
  }

  /** Gives the transaction up (two-phase commit). */
  async abort(): Promise<void> {
    await this.#call('txAbort');
  }
}
