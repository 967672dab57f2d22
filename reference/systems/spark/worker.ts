import type { NodeRuntime, Program } from 'labs/runtime';
import { GfsClient, type GfsClientOptions } from '../gfs/client.ts';
import { within } from '../shared/within.ts';
import type { FetchArgs, TaskArgs, TaskReply } from './messages.ts';
import { readPartition, writePartition } from './partition-file.ts';
import { nameOf, type Pair, partitionOf, type Rdd } from './rdd.ts';
import { Shadow } from './shadow.ts';

/** Time for another worker to send a bucket, ms. */
const PATIENCE_MS = 500;

export interface WorkerOptions extends GfsClientOptions {
  me: number;
}

/** Ends a task that needs what a worker has lost. */
class Lost extends Error {
  readonly worker: number;

  constructor(worker: number) {
    super(`worker ${worker} has lost its memory`);
    this.worker = worker;
  }
}

/** The memory of one application on one worker. */
interface Memory {
  readonly shadow: Shadow;
  /** `rdd/partition` → records. */
  readonly cached: Map<string, readonly unknown[]>;
  /** `shuffle/upstream partition` → a bucket for each downstream partition. */
  readonly buckets: Map<string, readonly (readonly unknown[])[]>;
}

/** Computes partitions, and keeps in memory what may be used again. A crash erases it. */
class Worker {
  readonly #runtime: NodeRuntime<WorkerOptions>;
  readonly #gfs: GfsClient;
  readonly #applications = new Map<string, Memory>();
  /** Number of partitions that this worker has read from GFS. */
  filesRead = 0;

  constructor(runtime: NodeRuntime<WorkerOptions>) {
    this.#runtime = runtime;
    this.#gfs = new GfsClient(runtime);
  }

  readonly rpc = {
    Task: (args: TaskArgs) => this.#task(args),
    Fetch: (args: FetchArgs) => this.#bucket(args) ?? null,
    End: ({ application }: { application: string }) => this.#applications.delete(application),
  };

  async #task(args: TaskArgs): Promise<TaskReply> {
    const { application, known, results, rdd: id, partition } = args;
    const memory = this.#applications.get(application.id) ?? {
      shadow: new Shadow(application),
      cached: new Map(),
      buckets: new Map(),
    };
    this.#applications.set(application.id, memory);
    // The driver took this worker for one that has not crashed.
    if (known > memory.shadow.known) return { cached: [], lost: this.#runtime.options.me };
    memory.shadow.learn(known, results);
    const rdd = await memory.shadow.rdd(id);
    try {
      const records = await this.#compute(args, memory, rdd, partition);
      const result = await this.#finish(args, memory, rdd, records);
      return { result, cached: [...memory.cached.keys()] };
    } catch (error) {
      if (error instanceof Lost) return { cached: [], lost: error.worker };
      throw error;
    }
  }

  async #finish(args: TaskArgs, memory: Memory, rdd: Rdd<unknown>, records: Iterable<unknown>): Promise<unknown> {
    const { application, kind, partition, after } = args;
    if (kind === 'collect') return [...records];
    if (kind === 'save') {
      // Two workers may do the same task. Only the files of one are used.
      const file = `${application.id} ${rdd.id}/${partition} ${Math.random()}`;
      await writePartition(this.#gfs, file, [...records]);
      return file;
    }
    const next = await memory.shadow.rdd(after as number);
    const buckets = Array.from({ length: next.lineage.partitions }, (): unknown[] => []);
    for (const record of records as Iterable<Pair<unknown, unknown>>) {
      buckets[partitionOf(record[0], buckets.length)]?.push(record);
    }
    memory.buckets.set(nameOf(after as number, partition), buckets);
    return true;
  }

  /** Takes a partition from memory or from a checkpoint, or follows the lineage. */
  async #compute(args: TaskArgs, memory: Memory, rdd: Rdd<unknown>, partition: number): Promise<Iterable<unknown>> {
    const name = nameOf(rdd.id, partition);
    const cached = memory.cached.get(name);
    if (cached !== undefined) return cached;
    const checkpoint = args.checkpoints[rdd.id];
    if (checkpoint !== undefined) return readPartition(this.#gfs, checkpoint[partition] as string);
    const { parents, isWide, files } = rdd.lineage;
    const inputs = await Promise.all([
      ...parents.map((parent) =>
        isWide ? this.#fetchAll(args, rdd.id, partition) : this.#compute(args, memory, parent, partition),
      ),
      ...(files === undefined ? [] : [this.#readFile(files[partition] as string)]),
    ]);
    const records = rdd.lineage.compute(inputs, partition);
    if (!rdd.isCached) return records;
    const kept = [...records];
    memory.cached.set(name, kept);
    return kept;
  }

  #readFile(file: string): Promise<unknown[]> {
    this.filesRead++;
    return readPartition(this.#gfs, file);
  }

  /** Fetches a bucket from every upstream partition. */
  async #fetchAll({ application, buckets }: TaskArgs, shuffle: number, partition: number): Promise<unknown[]> {
    const workers = buckets[shuffle];
    // The driver believed that a narrow parent was in this worker’s memory.
    if (workers === undefined) throw new Lost(this.#runtime.options.me);
    const fetched = await Promise.all(
      workers.map(async (worker, from) => {
        const args: FetchArgs = { application: application.id, shuffle, from, partition };
        const isHere = worker === this.#runtime.options.me;
        const bucket: readonly unknown[] | null | undefined = isHere
          ? this.#bucket(args)
          : await within(PATIENCE_MS, this.#runtime.rpc(worker, 'Fetch', args));
        if (!bucket) throw new Lost(worker);
        return bucket;
      }),
    );
    return fetched.flat();
  }

  #bucket({ application, shuffle, from, partition }: FetchArgs): readonly unknown[] | undefined {
    return this.#applications.get(application)?.buckets.get(nameOf(shuffle, from))?.[partition];
  }
}

export function sparkWorker(runtime: NodeRuntime<WorkerOptions>): Program {
  const worker = new Worker(runtime);
  return {
    onRpc: (method, args) => worker.rpc[method as keyof Worker['rpc']](args as never),
    show: () => (worker.filesRead === 0 ? [] : [`files read: ${worker.filesRead}`]),
    onCall: () => worker.filesRead,
  };
}
