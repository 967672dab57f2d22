import type { NodeRuntime } from 'labs/runtime';
import type { LogRecord, ObjectWrite, TransactionId } from './messages.ts';
import { regionOf, regionsOf } from './regions.ts';

/** Pause in ms before a machine without an answer is tried again. In the meantime, the manager may replace it. */
export const UNREACHABLE_PAUSE_MS = 1;

/** The error that ends a commit which a recovery decides. */
class Stopped extends Error {
  override name = 'Stopped';
}

/** The commit protocol of one transaction (paper, figure 4; lecture 14). */
export class Commit {
  readonly tx: TransactionId;
  /** The regions that the transaction writes. */
  readonly regions: readonly number[];
  readonly #runtime: NodeRuntime<{ me: number }>;
  readonly #writes: readonly ObjectWrite[];
  #replicas: readonly (readonly number[])[] = [];
  #untilLeased: () => Promise<void> = () => Promise.resolve();
  #missingLocks = 0;
  #areAllLocked = true;
  #onLocked: () => void = () => {};
  /** True when a recovery decides the transaction. */
  isInterrupted = false;

  constructor(runtime: NodeRuntime<{ me: number }>, tx: TransactionId, writes: readonly ObjectWrite[]) {
    this.#runtime = runtime;
    this.tx = tx;
    this.#writes = writes;
    this.regions = regionsOf(writes.map(({ address }) => address));
  }

  /**
   * Sets the replicas that take part.
   *
   * @param untilLeased resolves as soon as the coordinator has a lease. Without one, it must not append anything.
   */
  start(replicas: readonly (readonly number[])[], untilLeased: () => Promise<void>): void {
    this.#replicas = replicas;
    this.#untilLeased = untilLeased;
  }

  interrupt(): void {
    this.isInterrupted = true;
  }

  addLockReply(isLocked: boolean): void {
    this.#areAllLocked &&= isLocked;
    if (--this.#missingLocks === 0) this.#onLocked();
  }

  /**
   * Runs LOCK, VALIDATE, COMMIT-BACKUP, COMMIT-PRIMARY and TRUNCATE. Rejects when a recovery decides the transaction.
   *
   * @param onDecided told whether the transaction has committed, before all replicas have heard of it.
   */
  async run(validate: () => Promise<boolean>, onDecided: (isCommitted: boolean) => void): Promise<void> {
    if (!(await this.#lock()) || !(await validate())) {
      await this.#appendTo(this.#primaries, () => ({ type: 'ABORT', tx: this.tx }));
      onDecided(false);
      return;
    }
    await this.#appendTo(this.#backups, (node) => this.#record('COMMIT-BACKUP', this.#regionsBackedUpBy(node)));
    const primaries = this.#primaries.map((node) => this.#append(node, { type: 'COMMIT-PRIMARY', tx: this.tx }));
    // The first acknowledgement is the commit point, because the record is then in a primary's memory, which survives a
    // crash.
    await Promise.any(primaries);
    onDecided(true);
    await Promise.all(primaries);
    await this.#appendTo([...this.#primaries, ...this.#backups], () => ({ type: 'TRUNCATE', tx: this.tx }));
  }

  get #primaries(): number[] {
    return distinct(this.regions.map((region) => this.#replicas[region]?.[0] as number));
  }

  get #backups(): number[] {
    return distinct(this.regions.flatMap((region) => this.#replicas[region]?.slice(1) ?? []));
  }

  /** Appends LOCK to the primaries' logs and waits for their answers. */
  async #lock(): Promise<boolean> {
    const answered = new Promise<void>((resolve) => {
      this.#onLocked = resolve;
    });
    this.#missingLocks = this.#primaries.length;
    const appended = this.#appendTo(this.#primaries, (node) => this.#record('LOCK', this.#regionsLedBy(node)));
    await Promise.all([appended, answered]);
    return this.#areAllLocked;
  }

  #regionsLedBy(node: number): number[] {
    return this.regions.filter((region) => this.#replicas[region]?.[0] === node);
  }

  #regionsBackedUpBy(node: number): number[] {
    return this.regions.filter((region) => this.#replicas[region]?.slice(1).includes(node));
  }

  #record(type: 'LOCK' | 'COMMIT-BACKUP', regions: readonly number[]): LogRecord {
    const writes = this.#writes.filter(({ address }) => regions.includes(regionOf(address)));
    return { type, tx: this.tx, regions: this.regions, writes };
  }

  async #appendTo(nodes: readonly number[], recordFor: (node: number) => LogRecord): Promise<void> {
    await Promise.all(distinct(nodes).map((node) => this.#append(node, recordFor(node))));
  }

  /**
   * Appends a record to another machine's log. Resolves when the record is in that machine's memory. A machine that
   * cannot be reached is tried again until a new configuration interrupts the commit.
   */
  async #append(node: number, record: LogRecord): Promise<void> {
    for (let isAppended = false; !isAppended;) {
      await this.#untilLeased();
      if (this.isInterrupted) throw new Stopped();
      try {
        await this.#runtime.request('rdma.append', [node, String(this.#runtime.options.me), record]);
        isAppended = true;
      } catch {
        await new Promise((resolve) => setTimeout(resolve, UNREACHABLE_PAUSE_MS));
      }
    }
    if (this.isInterrupted) throw new Stopped();
  }
}

function distinct(nodes: readonly number[]): number[] {
  return [...new Set(nodes)];
}
