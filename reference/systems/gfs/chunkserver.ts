import type { NodeRuntime, Program } from 'labs/runtime';
import { callFor } from '../shared/call-for.ts';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { DurableMap } from '../shared/durable-map.ts';
import { CHUNK_SIZE, type Chunk, emptyChunk, isIntact, recordsIn, write } from './chunk.ts';
import { LEASE_MS } from './lease.ts';
import type {
  AppendArgs,
  AppendReply,
  CopyArgs,
  GiveUpArgs,
  Handle,
  HeartbeatArgs,
  HeartbeatReply,
  LeaseArgs,
  PushArgs,
  SetVersionArgs,
  WriteArgs,
} from './messages.ts';

const HEARTBEAT_MS = 250;
/** Time for another server to answer, ms. */
const PATIENCE_MS = 300;
/** Stands for the data that fills the rest of a chunk. */
const PADDING = '';
/** Number of records that wait in memory for their place. The oldest go first. */
const BUFFERED_MAX = 200;

export interface ChunkserverOptions {
  coordinator: number;
}

interface Lease {
  version: number;
  secondaries: readonly number[];
  untilMs: number;
}

/** Holds replicas of chunks, and is the primary of some of them. */
class Chunkserver {
  readonly #runtime: NodeRuntime<ChunkserverOptions>;
  readonly #chunks: DurableMap<Handle, Chunk>;
  readonly #buffered = new Map<string, string>();
  readonly #leases = new Map<Handle, Lease>();

  constructor(runtime: NodeRuntime<ChunkserverOptions>) {
    this.#runtime = runtime;
    this.#chunks = new DurableMap(runtime.persister);
    void this.#reportForEver();
  }

  readonly rpc = {
    Push: (args: PushArgs): Promise<boolean> => this.#push(args),
    Append: (args: AppendArgs): Promise<AppendReply> => this.#append(args),
    Write: (args: WriteArgs): boolean => this.#write(args),
    Read: ({ handle }: { handle: Handle }): string | null => this.#read(handle),
    SetVersion: (args: SetVersionArgs): boolean => this.#setVersion(args),
    Copy: (args: CopyArgs): Promise<boolean> => this.#copy(args),
    Fetch: ({ handle, version }: LeaseArgs): string | null =>
      this.#chunks.get(handle)?.version === version ? this.#read(handle) : null,
  };

  /** Damages a replica, as a bad disk does. */
  corrupt(handle: Handle): void {
    const chunk = this.#chunks.get(handle);
    if (chunk !== undefined) chunk.content = chunk.content.replace(/[a-z]/, '?');
  }

  handles(): Handle[] {
    return this.#chunks.keys();
  }

  /** Keeps the data until its place is known. */
  async #push({ id, data, rest }: PushArgs): Promise<boolean> {
    this.#buffered.set(id, data);
    for (const oldest of this.#buffered.keys()) {
      if (this.#buffered.size <= BUFFERED_MAX) break;
      this.#buffered.delete(oldest);
    }
    await this.#passOn({ id, data, rest });
    return true;
  }

  /** Passes data on to the next server, which does the same: each sends it once. One that is down is left out. */
  async #passOn({ id, data, rest: [next, ...rest] }: PushArgs): Promise<void> {
    if (next === undefined) return;
    const args: PushArgs = { id, data, rest };
    if ((await callFor(PATIENCE_MS, this.#runtime, next, 'Push', args)) === undefined) await this.#passOn(args);
  }

  /** The primary’s part: it chooses the place, and waits until all replicas have written the record there. */
  async #append({ handle, version, id }: AppendArgs): Promise<AppendReply> {
    const lease = await this.#lease(handle, version);
    const chunk = this.#chunks.get(handle);
    const data = this.#buffered.get(id);
    if (lease === undefined || chunk?.version !== version || data === undefined) return 'failed';
    const offset = chunk.content.length;
    const isFull = offset + data.length > CHUNK_SIZE;
    const args: WriteArgs = { handle, version, id: isFull ? PADDING : id, offset };
    this.#write(args);
    const written = await Promise.all(
      lease.secondaries.map((server) => callFor(PATIENCE_MS, this.#runtime, server, 'Write', args)),
    );
    if (isFull) return 'full';
    if (written.every((isWritten) => isWritten === true)) return 'appended';
    this.#leases.delete(handle);
    const failed = lease.secondaries.filter((_, i) => written[i] !== true);
    const givenUp: GiveUpArgs = { handle, version, failed };
    void this.#runtime.rpc(this.#runtime.options.coordinator, 'GiveUp', givenUp);
    return 'failed';
  }

  /** The lease counts from the moment at which this server asked for it, so that it ends here first. */
  async #lease(handle: Handle, version: number): Promise<Lease | undefined> {
    const known = this.#leases.get(handle);
    const askedAtMs = performance.now();
    if (known?.version === version && askedAtMs < known.untilMs - LEASE_MS / 2) return known;
    const args: LeaseArgs = { handle, version };
    const { coordinator } = this.#runtime.options;
    const secondaries = await callFor<readonly number[] | null>(PATIENCE_MS, this.#runtime, coordinator, 'Lease', args);
    if (secondaries) this.#leases.set(handle, { version, secondaries, untilMs: askedAtMs + LEASE_MS });
    const lease = this.#leases.get(handle);
    return lease?.version === version && performance.now() < lease.untilMs ? lease : undefined;
  }

  #write({ handle, version, id, offset }: WriteArgs): boolean {
    const chunk = this.#chunks.get(handle);
    const data = id === PADDING ? '\0'.repeat(CHUNK_SIZE - offset) : this.#buffered.get(id);
    if (chunk?.version !== version || data === undefined) return false;
    write(chunk, offset, data);
    this.#chunks.set(handle, chunk);
    return true;
  }

  /** @returns null for a replica that is not there, or damaged: then it is given up. */
  #read(handle: Handle): string | null {
    const chunk = this.#chunks.get(handle);
    if (chunk === undefined) return null;
    if (isIntact(chunk)) return chunk.content;
    this.#chunks.delete(handle);
    return null;
  }

  #setVersion({ handle, version, isNew }: SetVersionArgs): boolean {
    const chunk = this.#chunks.get(handle) ?? (isNew ? emptyChunk(version) : undefined);
    if (chunk === undefined || chunk.version > version) return false;
    this.#leases.delete(handle);
    chunk.version = version;
    this.#chunks.set(handle, chunk);
    return true;
  }

  async #copy({ handle, version, from }: CopyArgs): Promise<boolean> {
    const args: LeaseArgs = { handle, version };
    const content: string | null | undefined = await this.#runtime.rpc(from, 'Fetch', args);
    if (typeof content !== 'string' || (this.#chunks.get(handle)?.version ?? -1) >= version) return false;
    const chunk = emptyChunk(version);
    write(chunk, 0, content);
    this.#chunks.set(handle, chunk);
    return true;
  }

  /** Tells the coordinator what is here, again and again: it keeps no list of its own on its disk. */
  async #reportForEver(): Promise<void> {
    for (;;) {
      const chunks = Object.fromEntries(
        this.#chunks.keys().map((handle) => [handle, this.#chunks.get(handle)?.version as number]),
      );
      const args: HeartbeatArgs = { chunks };
      const { coordinator } = this.#runtime.options;
      const { garbage } = await callUntilAnswered<HeartbeatReply>(this.#runtime, coordinator, 'Heartbeat', args);
      for (const [handle, version] of Object.entries(garbage)) {
        if (this.#chunks.get(Number(handle))?.version === version) this.#chunks.delete(Number(handle));
      }
      await new Promise((resolve) => setTimeout(resolve, HEARTBEAT_MS));
    }
  }

  show(): string[] {
    return this.#chunks.keys().flatMap((handle) => {
      const { version, content } = this.#chunks.get(handle) as Chunk;
      const isPrimary = performance.now() < (this.#leases.get(handle)?.untilMs ?? 0);
      return [...(isPrimary ? ['primary'] : []), `version ${version}`, `[${recordsIn(content).join(' ')}]`];
    });
  }
}

export function gfsChunkserver(runtime: NodeRuntime<ChunkserverOptions>): Program {
  const server = new Chunkserver(runtime);
  return {
    onRpc: (method, args) => server.rpc[method as keyof Chunkserver['rpc']](args as never),
    show: () => server.show(),
    onCall: (method, [handle]) => (method === 'corrupt' ? server.corrupt(handle as Handle) : server.handles()),
  };
}
