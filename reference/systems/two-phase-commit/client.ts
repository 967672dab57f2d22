import type { BaselineClient, DoneAccess, Outcome, Request } from 'labs/baseline';
import type { NodeRuntime, Program } from 'labs/runtime';
import { executeSteps } from '../shared/execute-steps.ts';
import { GroupClient } from '../shared/group-client.ts';
import { Aborted, Transaction } from './transaction.ts';

/** Number of attempts for a transaction that is aborted, before its application gets an error. */
const ATTEMPTS = 50;
/** Longest pause before the next attempt, ms. */
const BACK_OFF_MS = 50;

export interface ClientOptions {
  /** Node ids of the servers of this client's coordinator. */
  readonly coordinator: readonly number[];
  /**
   * `simple`: a transaction locks every record before it uses any, and always in the same order, so that there is no
   * deadlock. `two-phase`: it locks a record when it first uses it.
   */
  readonly locking: 'simple' | 'two-phase';
}

type TransactionRequest = Request<'read' | 'write' | 'add'>;

/** An application. It runs transactions, one at a time, and starts aborted ones again. */
class TransactionClient implements BaselineClient<'read' | 'write' | 'add'> {
  readonly #locking: ClientOptions['locking'];
  readonly #coordinator: GroupClient;
  /** A random id, different for every incarnation of this node, because each of them is another client. */
  readonly #session = Math.random().toString(36).slice(2, 10);

  constructor(runtime: NodeRuntime<ClientOptions>) {
    this.#locking = runtime.options.locking;
    this.#coordinator = new GroupClient(runtime, runtime.options.coordinator);
  }

  begin(): Promise<Transaction> {
    return Transaction.begin(this.#coordinator, this.#session);
  }

  async perform(request: TransactionRequest): Promise<Outcome> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const accesses = await this.#attempt(request);
      if (accesses !== undefined) return { status: 'done', accesses, repeats: attempt };
      await new Promise((resolve) => setTimeout(resolve, 1 + Math.random() * BACK_OFF_MS));
    }
    return { status: 'aborted', reason: `aborted ${ATTEMPTS} times, by deadlocks or because a server was down` };
  }

  /** @returns undefined when the transaction was aborted. */
  async #attempt(request: TransactionRequest): Promise<DoneAccess[] | undefined> {
    const transaction = await this.begin();
    try {
      if (this.#locking === 'simple') {
        const keys = request.steps.map(({ key }) => key).sort();
        for (const key of keys) await transaction.get(key);
      }
      const registers = {
        read: (key: string) => transaction.get(key),
        write: (key: string, value: string) => transaction.put(key, value),
      };
      const accesses = await executeSteps(registers, request);
      return (await transaction.end()) ? accesses : undefined;
    } catch (error) {
      return nullIfAborted(error) ?? undefined;
    }
  }
}

function nullIfAborted(error: unknown): null {
  if (error instanceof Aborted) return null;
  throw error;
}

/** The lecture's interface, for a caller that decides step by step. Each of its transactions has a number. */
class InteractiveTransactions {
  readonly #client: TransactionClient;
  readonly #open = new Map<number, Transaction>();

  constructor(client: TransactionClient) {
    this.#client = client;
  }

  /** Null instead of a value when the transaction is aborted. */
  async call(method: string, number: number, key: string, value: string): Promise<unknown> {
    const transaction = this.#open.get(number) ?? (await this.#client.begin());
    this.#open.set(number, transaction);
    switch (method) {
      case 'txRead':
        return transaction.get(key).catch(nullIfAborted);
      case 'txWrite':
        return transaction.put(key, value).catch(nullIfAborted);
      case 'txCommit':
        this.#open.delete(number);
        return transaction.end();
      case 'txAbort':
        this.#open.delete(number);
        return transaction.abort();
      default:
        throw new Error(`a client has no method '${method}'`);
    }
  }
}

export function transactionClient(runtime: NodeRuntime<ClientOptions>): Program {
  const client = new TransactionClient(runtime);
  const interactive = new InteractiveTransactions(client);
  return {
    onRpc: () => null,
    onCall(method, [first, second, third]) {
      if (method === 'request') return client.perform(first as TransactionRequest);
      return interactive.call(method, first as number, second as string, third as string);
    },
  };
}
