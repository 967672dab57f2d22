import type { BaselineClient, Outcome, Request } from 'labs/baseline';
import type { NodeRuntime, Program } from 'labs/runtime';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { CHUNK_SIZE, frame, recordsIn } from './chunk.ts';
import type { AppendArgs, AppendReply, FileChunks, Handle, LastChunkArgs, Placement, PushArgs } from './messages.ts';

/** Pause before an append or a read begins again, ms. */
const PAUSE_MS = 50;
/** Length of a record, in characters: at most a quarter of a chunk, as in the paper (section 3.3). */
const RECORD_MAX = CHUNK_SIZE / 4;

export interface GfsClientOptions {
  coordinator: number;
  /** All chunkservers, the nearest first. */
  chunkservers: readonly number[];
}

/** The client library: record append, and reading whole files (lecture 3). */
export class GfsClient implements BaselineClient<'read' | 'append'> {
  readonly #runtime: NodeRuntime<GfsClientOptions>;
  readonly #name = Math.random().toString(36).slice(2, 8);
  #attempts = 0;
  /** The last chunk of files, and its primary. */
  readonly #placements = new Map<string, Placement>();
  readonly #opened = new Map<string, FileChunks>();

  constructor(runtime: NodeRuntime<GfsClientOptions>) {
    this.#runtime = runtime;
  }

  async perform({ steps: [step] }: Request<'read' | 'append'>): Promise<Outcome> {
    if (step === undefined) return { status: 'aborted', reason: 'a request has one step' };
    if (step.op === 'read') {
      await this.open(step.key);
      return { status: 'done', accesses: [{ ...step, value: await this.read(step.key) }] };
    }
    await this.append(step.key, step.value);
    return { status: 'done', accesses: [step] };
  }

  /** Appends a record at least once: an attempt that fails may leave the record at some replicas, or at all of them. */
  async append(file: string, record: string): Promise<void> {
    const data = frame(record);
    if (data.length > RECORD_MAX) throw new RangeError(`a record has ${data.length} characters, at most ${RECORD_MAX}`);
    let full: Handle | undefined;
    for (;;) {
      const placement = this.#placements.get(file) ?? (await this.#findLastChunk(file, full));
      const reply = placement === null ? 'failed' : await this.#tryAppend(placement, data);
      if (reply === 'appended') return;
      this.#placements.delete(file);
      if (reply === 'full') full = placement?.handle;
      else await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }

  /** Asks the coordinator where the file is. Later reads rely on the answer. */
  async open(file: string): Promise<void> {
    const { coordinator } = this.#runtime.options;
    for (;;) {
      const chunks: FileChunks | null = await callUntilAnswered(this.#runtime, coordinator, 'Open', { file });
      if (chunks !== null) {
        this.#opened.set(file, chunks);
        return;
      }
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }

  /** All records of the file, in the order of the replicas that answer. Some may be there twice. */
  async read(file: string): Promise<string[]> {
    for (;;) {
      const chunks = this.#opened.get(file) ?? [];
      const contents = await Promise.all(chunks.map(({ servers, handle }) => this.#readChunk(servers, handle)));
      if (contents.every((content) => content !== undefined)) return contents.flatMap(recordsIn);
      await this.open(file);
    }
  }

  /** Deletes a file’s name. The chunkservers hear of it with their next reports. */
  async delete(file: string): Promise<void> {
    this.#placements.delete(file);
    await callUntilAnswered(this.#runtime, this.#runtime.options.coordinator, 'Delete', { file });
  }

  async #readChunk(servers: readonly number[], handle: Handle): Promise<string | undefined> {
    if (servers.length === 0) return '';
    for (const server of this.#nearestFirst(servers)) {
      const content: string | null | undefined = await this.#runtime.rpc(server, 'Read', { handle });
      if (typeof content === 'string') return content;
    }
    return undefined;
  }

  async #findLastChunk(file: string, full: Handle | undefined): Promise<Placement | null> {
    const args: LastChunkArgs = full === undefined ? { file } : { file, full };
    const { coordinator } = this.#runtime.options;
    const placement: Placement | null = await callUntilAnswered(this.#runtime, coordinator, 'LastChunk', args);
    if (placement !== null) this.#placements.set(file, placement);
    return placement;
  }

  /** The data goes to the nearest replica, and from there on; then the primary is told to append it. */
  async #tryAppend({ handle, version, primary, secondaries }: Placement, data: string): Promise<AppendReply> {
    const id = `${this.#name} ${++this.#attempts}`;
    const servers = this.#nearestFirst([primary, ...secondaries]);
    for (const [i, server] of servers.entries()) {
      const pushed: PushArgs = { id, data, rest: servers.slice(i + 1) };
      if ((await this.#runtime.rpc(server, 'Push', pushed)) !== undefined) break;
    }
    const args: AppendArgs = { handle, version, id };
    return (await this.#runtime.rpc(primary, 'Append', args)) ?? 'failed';
  }

  #nearestFirst(servers: readonly number[]): number[] {
    return this.#runtime.options.chunkservers.filter((server) => servers.includes(server));
  }
}

export function gfsClient(runtime: NodeRuntime<GfsClientOptions>): Program {
  const client = new GfsClient(runtime);
  return {
    onRpc: () => null,
    async onCall(method, [first, second]) {
      switch (method) {
        case 'request':
          return client.perform(first as Request<'read' | 'append'>);
        case 'append':
          return client.append(first as string, second as string).then(() => true);
        case 'open':
          return client.open(first as string).then(() => true);
        case 'delete':
          return client.delete(first as string).then(() => true);
        case 'read':
          return client.read(first as string);
        default:
          throw new Error(`a GFS client has no method '${method}'`);
      }
    },
  };
}
