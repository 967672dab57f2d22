import type { NodeRuntime, Program } from 'labs/runtime';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { DiskLog, type LoggedState } from '../shared/disk-log.ts';
import { shardOf } from '../shared/shard-of.ts';
import { Watermark } from '../shared/watermark.ts';
import type { Change, InvalidateArgs, ReplicateArgs, WriteArgs } from './messages.ts';

/** Pause after a replica has not answered, ms. */
const PAUSE_MS = 50;

export interface DatabaseOptions {
  /** Node ids of the replicas in other regions; none for a replica. */
  readonly replicas: readonly number[];
  /** Groups of cache servers of this region. In each group the key decides which server caches it. */
  readonly caches: readonly (readonly number[])[];
}

/** The rows, and the changes of which somebody may not know yet. */
class Rows implements LoggedState<Change> {
  values = new Map<string, string>();
  lastIndex = 0;
  log = new Map<number, Change>();
  /** Session → the number of its last write. */
  #written = new Map<string, number>();

  has({ session, seq }: WriteArgs): boolean {
    return (this.#written.get(session) ?? 0) >= seq;
  }

  apply(change: Change): void {
    this.values.set(change.key, change.value);
    this.lastIndex = change.index;
    this.log.set(change.index, change);
    this.#written.set(change.session, change.seq);
  }

  encode(): string {
    return JSON.stringify([[...this.values], this.lastIndex, [...this.log], [...this.#written]]);
  }

  restore(snapshot: string): void {
    const [values, lastIndex, log, written] = JSON.parse(snapshot);
    this.values = new Map(values);
    this.lastIndex = lastIndex;
    this.log = new Map(log);
    this.#written = new Map(written);
  }
}

/**
 * A shard of a region's database. All writes go to the primary region, whose databases send their log to the others.
 * Whichever region it is in, a database deletes from the region's caches what has changed (paper, Figure 6: mcsqueal).
 */
class Database {
  readonly #runtime: NodeRuntime<DatabaseOptions>;
  readonly #rows = new Rows();
  readonly #disk: DiskLog<Change>;
  /** The index of the last change that each replica has. */
  readonly #replicated: readonly Watermark[];
  readonly #logged = new Watermark();
  /** Number of queries so far. */
  queries = 0;

  constructor(runtime: NodeRuntime<DatabaseOptions>) {
    this.#runtime = runtime;
    this.#disk = new DiskLog(runtime.persister, this.#rows);
    this.#replicated = runtime.options.replicas.map(() => new Watermark());
    for (const [i, replica] of runtime.options.replicas.entries()) {
      void this.#sendLog(replica, this.#replicated[i] as Watermark);
    }
    this.#logged.raise(this.#rows.lastIndex);
    for (const change of this.#rows.log.values()) void this.#spread(change);
  }

  readonly rpc: Readonly<Record<string, (args: never) => unknown>> = {
    Query: ({ key }: { key: string }) => this.#query(key),
    Write: (args: WriteArgs) => this.#write(args),
    Replicate: (args: ReplicateArgs) => this.#replicate(args),
  };

  #query(key: string): string | null {
    this.queries += 1;
    return this.#rows.values.get(key) ?? null;
  }

  #write(args: WriteArgs): true {
    if (!this.#rows.has(args)) this.#append({ index: this.#rows.lastIndex + 1, ...args });
    return true;
  }

  #replicate({ changes }: ReplicateArgs): number {
    for (const change of changes) if (change.index === this.#rows.lastIndex + 1) this.#append(change);
    return this.#rows.lastIndex;
  }

  #append(change: Change): void {
    this.#disk.append(change);
    this.#logged.raise(change.index);
    void this.#spread(change);
  }

  /** Deletes the key from the region's caches. The log forgets the change when all caches and replicas know it. */
  async #spread({ index, key, session, seq }: Change): Promise<void> {
    const args: InvalidateArgs = { key, write: `${session} ${seq}` };
    const caches = this.#runtime.options.caches.map((servers) => servers[shardOf(key, servers.length)] as number);
    await Promise.all(caches.map((cache) => callUntilAnswered(this.#runtime, cache, 'Invalidate', args)));
    await Promise.all(this.#replicated.map((replica) => replica.reached(index)));
    this.#rows.log.delete(index);
  }

  /** Sends the log to a replica, in its order, whenever there is something new. */
  async #sendLog(replica: number, known: Watermark): Promise<void> {
    for (;;) {
      await this.#logged.reached(known.value + 1);
      const args: ReplicateArgs = { changes: [...this.#rows.log.values()].filter(({ index }) => index > known.value) };
      const lastIndex = await this.#runtime.rpc(replica, 'Replicate', args);
      if (lastIndex === undefined) await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      else known.raise(lastIndex);
    }
  }

  show(): string[] {
    return [...this.#rows.values].map(([key, value]) => `${key} = ${value}`);
  }
}

export function database(runtime: NodeRuntime<DatabaseOptions>): Program {
  const server = new Database(runtime);
  return {
    onRpc: (method, args) => server.rpc[method]?.(args as never),
    show: () => server.show(),
    onCall: () => server.queries,
  };
}
