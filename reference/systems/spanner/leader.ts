import type { TrueTime } from 'labs/programs/true-time';
import type { GroupClient } from '../shared/group-client.ts';
import { type LeadContext, Term } from '../shared/led-replica.ts';
import { Coordinator } from './coordinator.ts';
import type { GroupState } from './group-state.ts';
import type { LeaderContext } from './leader-context.ts';
import { LockTable } from './lock-table.ts';
import type {
  CommitArgs,
  GroupRecord,
  OutcomeArgs,
  PrepareArgs,
  ReadArgs,
  ReadReply,
  ReleaseArgs,
  Timestamp,
  VoteArgs,
  VoteReply,
} from './messages.ts';
import { Participant } from './participant.ts';

/** Least difference between two timestamps of one leader, ms. */
const STEP_MS = 0.001;
/** Time after which a promise counts as stuck, ms. */
const STALLED_MS = 1_000;
/** Time without a request after which a transaction loses its locks, ms. Its client has died. */
const IDLE_MS = 10_000;

/** The data and functions that the replica provides for its leader. */
export interface LeaderEnv extends LeadContext<GroupRecord, true> {
  readonly group: number;
  readonly state: GroupState;
  readonly trueTime: TrueTime;
  readonly groups: readonly GroupClient[];
  readonly promiseEveryMs: number;
  readonly promiseAheadMs: number;
}

/** A group's leader, for one uninterrupted term. Its locks, timestamps and running transactions end with the term. */
export class Leader extends Term implements LeaderContext {
  readonly group: number;
  readonly term: number;
  readonly state: GroupState;
  readonly trueTime: TrueTime;
  readonly groups: readonly GroupClient[];
  readonly locks: LockTable;
  readonly #env: LeaderEnv;
  readonly #participant = new Participant(this);
  readonly #coordinator = new Coordinator(this, this.#participant);
  /** The greatest timestamp that this leader has chosen. */
  #lastTs: Timestamp = 0;

  constructor(env: LeaderEnv) {
    super();
    this.#env = env;
    this.group = env.group;
    this.term = env.term;
    this.state = env.state;
    this.trueTime = env.trueTime;
    this.groups = env.groups;
    this.locks = new LockTable((tid) => this.#participant.wound(tid));
    void this.#begin();
  }

  readonly rpc = {
    Read: (args: ReadArgs): Promise<ReadReply> => this.#read(args),
    Release: ({ tid }: ReleaseArgs): Promise<boolean> => this.#release(tid),
    Prepare: (args: PrepareArgs): Promise<true> => this.#participant.prepare(args).then(() => true),
    Commit: async (args: CommitArgs) => {
      const outcome = await this.#coordinator.commit(args);
      return outcome === undefined ? undefined : { outcome };
    },
    Vote: (args: VoteArgs): Promise<VoteReply> => this.#coordinator.vote(args),
    Outcome: async ({ tid, outcome }: OutcomeArgs) => (await this.#participant.end(tid, outcome)) || undefined,
  };

  override resign(): void {
    this.isOver = true;
    this.locks.close();
    super.resign();
  }

  async log(record: GroupRecord): Promise<boolean> {
    return !this.isOver && ((await this.#env.submit(record)) ?? false);
  }

  logNext(record: (ts: Timestamp) => GroupRecord): { ts: Timestamp; isApplied: Promise<boolean> } {
    const ts = this.#nextTs(this.trueTime.now().latest);
    return { ts, isApplied: this.log(record(ts)) };
  }

  vote(coordinator: number, args: VoteArgs): Promise<VoteReply> {
    if (coordinator === this.group) return this.#coordinator.vote(args);
    return (this.groups[coordinator] as GroupClient).call<VoteReply>('Vote', args);
  }

  /**
   * Chooses a timestamp by the start rule: not before TT.now().latest, and greater than all earlier ones, whoever was
   * the leader.
   */
  #nextTs(atLeast: Timestamp): Timestamp {
    this.#lastTs = Math.max(atLeast, this.#lastTs + STEP_MS, this.state.lastTs + STEP_MS);
    return this.#lastTs;
  }

  async #begin(): Promise<void> {
    if (!(await this.log({ type: 'lead' }))) return;
    this.isReady = true;
    this.#participant.recover();
    this.#coordinator.recover();
    await this.#keepPromising();
  }

  /** Regularly promises replicas that they have seen everything up to a time, even when nothing is written. */
  async #keepPromising(): Promise<void> {
    while (!this.isOver) {
      const ts = this.#nextTs(this.trueTime.now().latest + this.#env.promiseAheadMs);
      const stalled = setTimeout(() => this.isOver || this.#env.onStalled(), STALLED_MS);
      await this.log({ type: 'promise', ts, settled: this.#coordinator.takeSettled() });
      clearTimeout(stalled);
      this.locks.releaseIdle(IDLE_MS);
      await new Promise((resolve) => setTimeout(resolve, this.#env.promiseEveryMs));
    }
  }

  async #read({ tid, priority, keys }: ReadArgs): Promise<ReadReply> {
    if (this.state.isOver(tid)) return null;
    if (!(await this.locks.acquire(tid, priority, { keys, mode: 'read' }))) return null;
    const values = keys.map((key) => this.state.versions.latest(key)?.value ?? null);
    return { values, epoch: this.term };
  }

  async #release(tid: string): Promise<boolean> {
    if (!this.locks.isProtected(tid)) this.locks.release(tid);
    return true;
  }
}
