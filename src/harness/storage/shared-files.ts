import type { RandomStream } from '../../base/random.ts';
import type { SimNode } from '../nodes/sim-node.ts';
import type { Observer } from '../observer.ts';
import type { DeviceAnswer, World } from '../world.ts';
import { type FileOperation, type FileRequest, parseFileOperation } from './file-operation.ts';
import { type FileWrite, GrowingFile } from './growing-file.ts';

/** The time of every operation, ms. Reading and writing long files takes longer. */
const LATENCY_MS = [1, 2] as const;
/** The speed of reading and writing: about a megabyte a second, slow enough to be interrupted. */
const CHARS_PER_MS = 1_000;
/**
 * A process that has waited this long for files gets them at the speed of a real machine's cache. Some solutions open a
 * file for every word, and their tasks must not take longer than the lab's ten seconds for that.
 */
const SLOW_MS = 6_000;
const CACHE_SPEEDUP = 100;
/** Beyond these limits a write fails, as on a disk that is full. */
const MAX_FILES = 10_000;
const MAX_CHARS_WRITTEN = 256 * 1024 * 1024;

/** The shortest time that a write of this text takes, without the cache. */
export function leastWriteMs(text: string): number {
  return LATENCY_MS[0] + text.length / CHARS_PER_MS;
}

/**
 * A directory that all nodes share (in the course: the working directory of MapReduce's processes; in the paper: GFS).
 *
 * Reading and writing take virtual time. A reader of a file that is being written sees the part that is there. A
 * writer that crashes leaves a file that ends early. Renaming and removing are atomic and happen at once; only the
 * answer takes time. A renamed or removed file that somebody still writes keeps its content and its writer, as on Unix.
 */
export class SharedFiles implements Observer {
  readonly device = 'files';
  /** Called before every operation. The function may end the node, and then the operation does not happen. */
  onOperation: ((node: SimNode, operation: FileOperation, name: string, second: string) => void) | undefined;
  readonly #world: World;
  readonly #random: RandomStream;
  readonly #files = new Map<string, GrowingFile>();
  /** Writes in progress, by writer. */
  readonly #writes = new Map<SimNode, Map<FileWrite, GrowingFile>>();
  readonly #lastWriters = new WeakMap<GrowingFile, SimNode>();
  readonly #waitedMs = new Map<SimNode, number>();
  #charsWritten = 0;

  constructor(world: World) {
    this.#world = world;
    this.#random = world.stream('files');
  }

  /** Puts a complete file there, at once. */
  put(name: string, content: string): void {
    this.#files.set(name, new GrowingFile(content));
  }

  /** The file's content at this moment; undefined when there is no such file. */
  read(name: string): string | undefined {
    return this.#files.get(name)?.contentAt(this.#world.nowMs);
  }

  /** The node that has last written to a file, under whatever name; undefined when no node has. */
  lastWriterOf(name: string): SimNode | undefined {
    const file = this.#files.get(name);
    return file && this.#lastWriters.get(file);
  }

  /** The names of all files, sorted. */
  names(): string[] {
    return [...this.#files.keys()].sort();
  }

  onRequest(node: SimNode, requestId: number, name: string, args: string): void {
    if (!node.isAlive) return;
    const request = parseFileOperation(name, args);
    const { operation, first, second } = request;
    this.onOperation?.(node, operation, first, second);
    if (!node.isAlive) return;
    const result = this.#perform(node, requestId, request);
    if (result !== 'later') this.#world.answer(node, requestId, result, this.#duration(node, ''));
  }

  onStop(node: SimNode): void {
    const writes = this.#writes.get(node);
    for (const [write, file] of writes ?? []) file.endWrite(write, this.#world.nowMs);
    writes?.clear();
  }

  #perform(node: SimNode, requestId: number, { operation, first, second, at }: FileRequest): DeviceAnswer | 'later' {
    switch (operation) {
      case 'read':
        return this.#read(node, requestId, first);
      case 'write':
        return this.#write(node, requestId, first, second, at);
      case 'rename':
        return this.#rename(first, second);
      case 'remove':
        this.#files.delete(first);
        return { value: null };
      case 'list':
        return { value: this.names() };
    }
  }

  #read(node: SimNode, requestId: number, name: string): DeviceAnswer | 'later' {
    const file = this.#files.get(name);
    if (file === undefined) return { error: `there is no file '${name}' to read` };
    const { incarnation } = node;
    this.#world.scheduler.scheduleTask(this.#duration(node, file.contentAt(this.#world.nowMs)), () => {
      if (!node.isAlive || node.incarnation !== incarnation) return;
      this.#world.answer(node, requestId, { value: file.contentAt(this.#world.nowMs) }, 0);
    });
    return 'later';
  }

  #write(node: SimNode, requestId: number, name: string, text: string, at: FileRequest['at']): DeviceAnswer | 'later' {
    const known = this.#files.get(name);
    this.#charsWritten += text.length;
    if (this.#charsWritten > MAX_CHARS_WRITTEN || (known === undefined && this.#files.size >= MAX_FILES)) {
      return { error: `no space is left to write '${name}'` };
    }
    const file = known ?? new GrowingFile('');
    this.#files.set(name, file);
    this.#lastWriters.set(file, node);
    const { nowMs } = this.#world;
    const durationMs = this.#duration(node, text);
    const write = file.beginWrite(text, nowMs, nowMs + durationMs, at);
    const writes = this.#writesOf(node);
    writes.set(write, file);
    this.#world.scheduler.scheduleTask(durationMs, () => {
      if (!writes.delete(write)) return;
      file.endWrite(write, write.endMs);
      this.#world.answer(node, requestId, { value: null }, 0);
    });
    return 'later';
  }

  #rename(from: string, to: string): DeviceAnswer {
    const file = this.#files.get(from);
    if (file === undefined) return { error: `there is no file '${from}' to rename to '${to}'` };
    this.#files.delete(from);
    this.#files.set(to, file);
    return { value: null };
  }

  #writesOf(node: SimNode): Map<FileWrite, GrowingFile> {
    let writes = this.#writes.get(node);
    if (writes === undefined) {
      writes = new Map();
      this.#writes.set(node, writes);
    }
    return writes;
  }

  #duration(node: SimNode, text: string): number {
    const slowMs = this.#random.between(...LATENCY_MS) + text.length / CHARS_PER_MS;
    const waitedMs = this.#waitedMs.get(node) ?? 0;
    this.#waitedMs.set(node, waitedMs + slowMs);
    return waitedMs < SLOW_MS ? slowMs : slowMs / CACHE_SPEEDUP;
  }
}
