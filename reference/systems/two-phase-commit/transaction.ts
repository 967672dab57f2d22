import type { GroupClient } from '../shared/group-client.ts';
import type { AccessArgs, AccessReply, CommitArgs, TransactionId } from './messages.ts';

/** Thrown in the application when its transaction is aborted. */
export class Aborted extends Error {}

/** A transaction as the application sees it: BEGIN-X, get, put, END-X. It locks nothing explicitly. */
export class Transaction {
  readonly #coordinator: GroupClient;
  readonly #session: string;
  readonly #tid: TransactionId;
  #accesses = 0;

  private constructor(coordinator: GroupClient, session: string, tid: TransactionId) {
    this.#coordinator = coordinator;
    this.#session = session;
    this.#tid = tid;
  }

  static async begin(coordinator: GroupClient, session: string): Promise<Transaction> {
    return new Transaction(coordinator, session, await coordinator.call<TransactionId>('Begin', null));
  }

  /** @throws Aborted */
  get(key: string): Promise<string | null> {
    return this.#access({ key });
  }

  /** @throws Aborted */
  async put(key: string, value: string): Promise<void> {
    await this.#access({ key, value });
  }

  /** @returns false when the transaction is aborted. */
  end(): Promise<boolean> {
    const args: CommitArgs = { tid: this.#tid, session: this.#session };
    return this.#coordinator.call('Commit', args);
  }

  async abort(): Promise<void> {
    await this.#coordinator.call('Abort', { tid: this.#tid });
  }

  async #access(access: Pick<AccessArgs, 'key' | 'value'>): Promise<string | null> {
    this.#accesses += 1;
    const args: AccessArgs = { tid: this.#tid, seq: this.#accesses, ...access };
    const reply = await this.#coordinator.call<AccessReply>('Access', args);
    if (reply === null) throw new Aborted();
    return reply.value;
  }
}
