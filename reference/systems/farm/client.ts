import type { BaselineClient, DoneAccess, Outcome, Request } from 'labs/baseline';
import type { NodeRuntime, Program } from 'labs/runtime';
import { executeSteps } from '../shared/execute-steps.ts';
import { FarmCoordinator, type FarmCoordinatorOptions } from './coordinator.ts';
import type { ConfigureArgs, LockReply, ResumeArgs } from './messages.ts';
import type { Transaction } from './transaction.ts';

/** Number of attempts for a transaction that conflicts with others, before its application gets an error. */
const ATTEMPTS = 20;
/** Longest pause before the second attempt, ms: about the time of a transaction. The limit doubles with every further one. */
const BACK_OFF_MS = 0.05;
const LONGEST_BACK_OFF_MS = 50;

type FarmRequest = Request<'read' | 'write' | 'add'>;

/** An application on a FaRM machine. Its transactions start again after a conflict. */
class FarmClient implements BaselineClient<'read' | 'write' | 'add'> {
  readonly #coordinator: FarmCoordinator;

  constructor(coordinator: FarmCoordinator) {
    this.#coordinator = coordinator;
  }

  async perform(request: FarmRequest): Promise<Outcome> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const transaction = this.#coordinator.begin();
      const accesses = await execute(transaction, request);
      if (await transaction.commit()) return { status: 'done', accesses, repeats: attempt };
      const longestMs = Math.min(BACK_OFF_MS * Number(2n ** BigInt(attempt)), LONGEST_BACK_OFF_MS);
      await new Promise((resolve) => setTimeout(resolve, Math.random() * longestMs));
    }
    return { status: 'aborted', reason: `other transactions were faster, ${ATTEMPTS} times` };
  }
}

/** Carries out a request. All reads come first, at the same time. */
async function execute(transaction: Transaction, request: FarmRequest): Promise<DoneAccess[]> {
  await Promise.all(request.steps.map(({ key }) => transaction.read(key)));
  return executeSteps(transaction, request);
}

/** The lecture's interface, for a caller that decides step by step. Each of its transactions has a number. */
class InteractiveTransactions {
  readonly #coordinator: FarmCoordinator;
  readonly #open = new Map<number, Transaction>();

  constructor(coordinator: FarmCoordinator) {
    this.#coordinator = coordinator;
  }

  call(method: string, number: number, key: string, value: string): unknown {
    const transaction = this.#open.get(number) ?? this.#coordinator.begin();
    this.#open.set(number, transaction);
    switch (method) {
      case 'txRead':
        return transaction.read(key);
      case 'txWrite':
        return transaction.write(key, value);
      case 'txCommit':
        this.#open.delete(number);
        return transaction.commit();
      default:
        throw new Error(`a FaRM client has no method '${method}'`);
    }
  }
}

export function farmClient(runtime: NodeRuntime<FarmCoordinatorOptions>): Program {
  const coordinator = new FarmCoordinator(runtime);
  const client = new FarmClient(coordinator);
  const interactive = new InteractiveTransactions(coordinator);
  return {
    onRpc: (method, args) => coordinator.rpc[method as 'Configure' | 'Resume'](args as ConfigureArgs & ResumeArgs),
    onCall(method, [first, second, third]) {
      if (method === 'poll') return coordinator.poll(second as LockReply);
      if (method === 'request') return client.perform(first as FarmRequest);
      return interactive.call(method, first as number, second as string, third as string);
    },
  };
}
