import type { NodeRuntime } from 'labs/runtime';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { type LeadContext, Term } from '../shared/led-replica.ts';
import { shardOf } from '../shared/shard-of.ts';
import { within } from '../shared/within.ts';
import type { CoordinatorRecord, CoordinatorState } from './coordinator-state.ts';
import { victimOf } from './deadlock.ts';
import type {
  AccessArgs,
  AccessReply,
  BranchAccessReply,
  BranchId,
  CommitArgs,
  EndArgs,
  Fate,
  TransactionId,
  Wait,
} from './messages.ts';

/** Time for which a transaction waits for a lock before its coordinator looks for a deadlock, ms. */
const DEADLOCK_MS = 20;
/** Time after which a participant without an answer counts as unreachable, ms. Its transactions are aborted. */
const UNREACHABLE_MS = 1_000;
const PAUSE_MS = 10;
/** Time without a request after which a client counts as dead, ms. */
const CLIENT_SILENT_MS = 4_000;
/** Time after which a record that does not reach the log counts as stuck, ms. */
const STALLED_MS = 1_000;

export interface CoordinatorOptions {
  /** Number of this coordinator. */
  readonly number: number;
  /** Node ids of the participants. */
  readonly participants: readonly number[];
}

interface Running {
  readonly tid: TransactionId;
  /** The participants that it has used; null for one that has not answered yet. */
  readonly branches: Map<number, BranchId | null>;
  /** The outcome, as soon as its client has asked for the commit. */
  outcome?: Promise<boolean | undefined>;
  silence?: ReturnType<typeof setTimeout>;
}

/**
 * A transaction coordinator (lecture 11: TC). It runs the transactions of its clients, and decides alone whether they
 * commit. Only its commits are in its log.
 */
export class Coordinator extends Term {
  readonly #runtime: NodeRuntime<CoordinatorOptions>;
  readonly #state: CoordinatorState;
  readonly #context: LeadContext<CoordinatorRecord, number>;
  readonly #running = new Map<TransactionId, Running>();
  /** Commits that all participants have acknowledged. The next record lets the log forget them. */
  #acknowledged: TransactionId[] = [];
  #epoch = 0;
  #transactions = 0;

  constructor(
    runtime: NodeRuntime<CoordinatorOptions>,
    state: CoordinatorState,
    context: LeadContext<CoordinatorRecord, number>,
  ) {
    super();
    this.#runtime = runtime;
    this.#state = state;
    this.#context = context;
    void this.#recover();
  }

  readonly rpc: Term['rpc'] = {
    Begin: () => this.#begin(),
    Access: (args: AccessArgs) => this.#access(args),
    Commit: (args: CommitArgs) => this.#commit(args),
    Abort: ({ tid }: EndArgs) => this.#abort(tid),
    Fate: ({ tid }: EndArgs) => this.#fateOf(tid),
  };

  /** Repeats the COMMITs of which participants may not know. */
  async #recover(): Promise<void> {
    const epoch = await this.#log({ type: 'lead' });
    if (epoch === undefined) return;
    this.#epoch = epoch;
    this.isReady = true;
    for (const tid of this.#state.commits.keys()) void this.#tell(tid);
  }

  #begin(): TransactionId {
    this.#transactions += 1;
    const tid = `${this.#runtime.options.number}.${this.#epoch}.${this.#transactions}`;
    const transaction: Running = { tid, branches: new Map() };
    this.#running.set(tid, transaction);
    this.#expectClient(transaction);
    return tid;
  }

  async #access(access: AccessArgs): Promise<AccessReply> {
    const { tid, key } = access;
    const transaction = this.#running.get(tid);
    if (transaction === undefined || transaction.outcome !== undefined) return null;
    clearTimeout(transaction.silence);
    const shard = shardOf(key, this.#runtime.options.participants.length);
    const branch = transaction.branches.get(shard) ?? null;
    transaction.branches.set(shard, branch);
    const reply = await this.#whileNoDeadlock(
      tid,
      this.#ask<BranchAccessReply>(shard, 'Access', { ...access, branch }),
    );
    if (!reply) {
      this.#abort(tid);
      return null;
    }
    transaction.branches.set(shard, reply.branch);
    this.#expectClient(transaction);
    return { value: reply.value };
  }

  /** The outcome for the client. A client that asks again gets the same answer. */
  async #commit({ tid, session }: CommitArgs): Promise<boolean | undefined> {
    const transaction = this.#running.get(tid);
    if (transaction !== undefined) {
      clearTimeout(transaction.silence);
      transaction.outcome ??= this.#decide(transaction, session);
      return transaction.outcome;
    }
    return this.#state.isLatestOf(session, tid) || this.#unlessDeposed(() => this.#state.isLatestOf(session, tid));
  }

  /** Two-phase commit: asks for votes, and decides. */
  async #decide(transaction: Running, session: string): Promise<boolean | undefined> {
    const { tid, branches } = transaction;
    const participants = [...branches.keys()];
    const votes = await Promise.all(
      participants.map((shard) => this.#ask<boolean>(shard, 'Prepare', { tid, branch: branches.get(shard) })),
    );
    if (!votes.every((isYes) => isYes === true)) return this.#giveUp(transaction);
    // Whoever hears of the commit can rely on it: the record is on the disk first.
    const forgotten = this.#acknowledged.splice(0);
    const isLogged = await this.#log({ type: 'commit', tid, session, participants, forgotten });
    if (isLogged === undefined) return undefined;
    this.#running.delete(tid);
    void this.#tell(tid);
    return true;
  }

  /** Sends COMMIT until every participant has acknowledged. Then nobody needs to ask again, and the commit can be forgotten. */
  async #tell(tid: TransactionId): Promise<void> {
    await this.#sendToAll('Commit', tid, this.#state.commits.get(tid) ?? []);
    this.#acknowledged.push(tid);
  }

  /** Aborts a transaction that nobody has asked to commit. */
  #abort(tid: TransactionId): true {
    const transaction = this.#running.get(tid);
    if (transaction !== undefined && transaction.outcome === undefined) this.#giveUp(transaction);
    return true;
  }

  /** Nothing is logged for an abort, because what is unknown counts as aborted. */
  #giveUp({ tid, branches, silence }: Running): false {
    clearTimeout(silence);
    this.#running.delete(tid);
    void this.#sendToAll('Abort', tid, [...branches.keys()]);
    return false;
  }

  /** The answer to a participant that has heard nothing for a while. */
  async #fateOf(tid: TransactionId): Promise<Fate | undefined> {
    if (this.#running.has(tid)) return 'running';
    const isCommitted = () => this.#state.commits.has(tid);
    const isKnown = isCommitted() || (await this.#unlessDeposed(isCommitted));
    if (isKnown === undefined) return undefined;
    return isKnown ? 'commit' : 'abort';
  }

  /** A coordinator that has been replaced may lack a commit. So it makes sure that it still leads before it denies one. */
  async #unlessDeposed(isCommitted: () => boolean): Promise<boolean | undefined> {
    return (await this.#log({ type: 'lead' })) === undefined ? undefined : isCommitted();
  }

  /** Waits for a lock, and looks now and then whether that is in vain. Undefined when this transaction has to give way. */
  async #whileNoDeadlock<Reply>(tid: TransactionId, reply: Promise<Reply>): Promise<Reply | undefined> {
    const answer = reply.then((value) => ({ value }));
    for (;;) {
      const answered = await within(DEADLOCK_MS, answer);
      if (answered !== undefined) return answered.value;
      const shards = this.#runtime.options.participants.keys();
      const waits = await Promise.all([...shards].map((shard) => this.#ask<Wait[]>(shard, 'Waits', null)));
      if (
        victimOf(
          waits.flatMap((each) => each ?? []),
          tid,
        ) === tid
      )
        return undefined;
    }
  }

  /** Aborts the transaction if its client is not heard of any more. */
  #expectClient(transaction: Running): void {
    clearTimeout(transaction.silence);
    transaction.silence = setTimeout(() => this.#abort(transaction.tid), CLIENT_SILENT_MS);
  }

  /** Asks a participant. Undefined when the participant cannot be reached. */
  async #ask<Reply>(shard: number, method: string, args: unknown): Promise<Reply | undefined> {
    const untilMs = performance.now() + UNREACHABLE_MS;
    const node = this.#runtime.options.participants[shard] as number;
    do {
      const reply = await this.#runtime.rpc(node, method, args);
      if (reply !== undefined) return reply;
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    } while (performance.now() < untilMs);
    return undefined;
  }

  async #sendToAll(method: 'Commit' | 'Abort', tid: TransactionId, shards: readonly number[]): Promise<void> {
    const nodes = shards.map((shard) => this.#runtime.options.participants[shard] as number);
    await Promise.all(nodes.map((node) => callUntilAnswered(this.#runtime, node, method, { tid })));
  }

  /** Undefined when this coordinator leads no longer. The record may survive or not. */
  async #log(record: CoordinatorRecord): Promise<number | undefined> {
    if (this.isOver) return undefined;
    const stalled = setTimeout(() => this.isOver || this.#context.onStalled(), STALLED_MS);
    const epoch = await this.#context.submit(record);
    clearTimeout(stalled);
    return epoch;
  }
}
