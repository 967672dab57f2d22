import { remembered } from '../../base/remembered.ts';
import { ProtocolViolation } from '../nodes/protocol.ts';
import type { SimNode } from '../nodes/sim-node.ts';
import type { DeviceAnswer } from '../observer.ts';
import type { World } from '../world.ts';
import { FileDelays } from './file-delays.ts';
import { type FileRequest, parsePlainOperation, type SharedFolder } from './file-operation.ts';
import { type FileWrite, GrowingFile } from './growing-file.ts';

/** Beyond these limits a write fails, as on a disk that is full. */
const MAX_FILES = 10_000;
const MAX_CHARS = 256 * 1024 * 1024;

/**
 * A directory that all nodes share (in the course: the working directory of MapReduce's processes; in the paper: GFS).
 * Nodes that make system calls get their folder from `OperatingSystem.shareMachine` instead.
 *
 * Reading and writing take virtual time. A reader of a file that is being written sees the part that is there. A
 * writer that crashes leaves a file that ends early. Renaming and removing are atomic and happen at once; only the
 * answer takes time. A renamed or removed file that somebody still writes keeps its content and its writer, as on Unix.
 */
export class SharedFiles implements SharedFolder {
  readonly device = 'files';
  onOperation: SharedFolder['onOperation'];
  readonly #world: World;
  readonly #delays: FileDelays;
  readonly #files = new Map<string, GrowingFile>();
  /** Writes in progress, by writer. */
  readonly #writesOf = remembered((_writer: SimNode) => new Map<FileWrite, GrowingFile>());
  readonly #lastWriters = new WeakMap<GrowingFile, SimNode>();
  /** The length of the text that was last written to each file. */
  readonly #sizes = new Map<string, number>();
  /** The sum of these sizes, and of the writes in progress. */
  #usedChars = 0;

  constructor(world: World) {
    this.#world = world;
    this.#delays = new FileDelays(world);
  }

  put(name: string, content: string): void {
    this.#files.set(name, new GrowingFile(content));
  }

  read(name: string): string | undefined {
    return this.#files.get(name)?.contentAt(this.#world.nowMs);
  }

  lastWriterOf(name: string): SimNode | undefined {
    const file = this.#files.get(name);
    return file && this.#lastWriters.get(file);
  }

  names(): string[] {
    return [...this.#files.keys()].sort();
  }

  onRequest(node: SimNode, requestId: number, name: string, args: string): void {
    if (!node.isAlive) return;
    const request = parsePlainOperation(name, args);
    const { operation, first, second } = request;
    this.onOperation?.(node, operation, first, second);
    if (!node.isAlive) return;
    const result = this.#perform(node, requestId, request);
    if (result !== 'later') this.#world.answer(node, requestId, result, this.#delays.drawMs(node, 0));
  }

  onStop(node: SimNode): void {
    const writes = this.#writesOf(node);
    for (const [write, file] of writes) this.#endWrite(file, write, this.#world.nowMs);
    writes.clear();
  }

  #perform(node: SimNode, requestId: number, { operation, first, second }: FileRequest): DeviceAnswer | 'later' {
    switch (operation) {
      case 'read':
        return this.#read(node, requestId, first);
      case 'write':
        return this.#write(node, requestId, first, second);
      case 'rename':
        return this.#rename(first, second);
      case 'remove':
        this.#files.delete(first);
        this.#resize(first, 0);
        return { value: null };
      case 'link':
        throw new ProtocolViolation(`there is no file operation '${operation}'`);
      case 'list':
        return { value: this.names() };
    }
  }

  #read(node: SimNode, requestId: number, name: string): DeviceAnswer | 'later' {
    const file = this.#files.get(name);
    if (file === undefined) return { error: `there is no file '${name}' to read` };
    const { incarnation } = node;
    this.#world.scheduler.scheduleTask(this.#delays.drawMs(node, file.contentAt(this.#world.nowMs).length), () => {
      if (!node.isAlive || node.incarnation !== incarnation) return;
      this.#world.answer(node, requestId, { value: file.contentAt(this.#world.nowMs) }, 0);
    });
    return 'later';
  }

  #write(node: SimNode, requestId: number, name: string, text: string): DeviceAnswer | 'later' {
    const known = this.#files.get(name);
    if (this.#usedChars + text.length > MAX_CHARS || (known === undefined && this.#files.size >= MAX_FILES)) {
      return { error: `no space is left to write '${name}'` };
    }
    const file = known ?? new GrowingFile('');
    this.#files.set(name, file);
    this.#resize(name, text.length);
    this.#usedChars += text.length;
    this.#lastWriters.set(file, node);
    const { nowMs } = this.#world;
    const durationMs = this.#delays.drawMs(node, text.length);
    const write = file.beginWrite(text, nowMs, nowMs + durationMs);
    const writes = this.#writesOf(node);
    writes.set(write, file);
    this.#world.scheduler.scheduleTask(durationMs, () => {
      if (!writes.delete(write)) return;
      this.#endWrite(file, write, write.endMs);
      this.#world.answer(node, requestId, { value: null }, 0);
    });
    return 'later';
  }

  #rename(from: string, to: string): DeviceAnswer {
    const file = this.#files.get(from);
    if (file === undefined) return { error: `there is no file '${from}' to rename to '${to}'` };
    this.#files.delete(from);
    this.#files.set(to, file);
    const size = this.#sizes.get(from) ?? 0;
    this.#resize(from, 0);
    this.#resize(to, size);
    return { value: null };
  }

  #endWrite(file: GrowingFile, write: FileWrite, nowMs: number): void {
    file.endWrite(write, nowMs);
    this.#usedChars -= write.text.length;
  }

  #resize(name: string, size: number): void {
    this.#usedChars += size - (this.#sizes.get(name) ?? 0);
    if (size === 0) this.#sizes.delete(name);
    else this.#sizes.set(name, size);
  }
}
