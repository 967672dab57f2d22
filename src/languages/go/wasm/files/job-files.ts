import { posix } from 'node:path';
import { known } from '../../../../base/assert.ts';
import { EPOCH_S } from '../../../../base/go-time.ts';
import { ProtocolViolation } from '../../../../harness/nodes/protocol.ts';
import type { DeviceWorld, WorkingFolders } from '../../../../harness/nodes/runtime.ts';
import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import { FileDelays } from '../../../../harness/storage/file-delays.ts';
import {
  argumentsOf,
  type FileOperation,
  REPORTED,
  type SharedFolder,
} from '../../../../harness/storage/file-operation.ts';
import type { JsTable, JsValue } from '../js-values.ts';
import { FILE_CALLS, natural, PROCESS_CALLS, position } from './file-calls.ts';
import { attempt, FileError, type Inode } from './inodes.ts';
import { HAND_OUT, labFiles } from './node-files.ts';
import { OPEN_FLAGS, ProcessFiles } from './process-files.ts';
import { type SlowWrite, SlowWrites } from './slow-writes.ts';

const { O_WRONLY, O_RDWR, O_CREAT, O_TRUNC, O_APPEND } = OPEN_FLAGS;

const CAPACITY = { bytes: 256 * 2 ** 20, names: 100_000, dropsContent: false };
/** The bytes that come with the opening of a file, and the most that one read returns. */
const [FIRST_BYTES, READ_BYTES_MAX] = [2 ** 20, 2 ** 24];
/** The most that the tester reads of a job's output. Files with holes, or with many names, take no space. */
const OUTPUT_BYTES_MAX = 2 ** 26;
/** The last offset that a report can name. */
const OFFSET_MAX = 999_999_999;
/** The attributes of a file, in the order in which `src/languages/go/guest/files` reads them. */
const STAT = ['ino', 'mode', 'nlink', 'uid', 'size', 'blksize', 'blocks', 'atimeMs', 'mtimeMs'];

interface Process {
  node: SimNode;
  files: ProcessFiles;
  /** The descriptors whose reading has been reported. */
  reading: Set<number>;
  isWaiting: boolean;
}

/** The result of a system call; or the time that it takes, and what happens at its end. */
type Outcome = string | { ms: number; end(): string };

/**
 * The file system of `labs go test`, shared by the processes of a MapReduce job in Go (`src/languages/go/guest/files`).
 *
 * System calls take the time that operations of `SharedFiles` take, and are reported to the observers as those operations.
 * Names are relative to the workers' folder.
 */
export class JobFiles implements SharedFolder {
  readonly device = 'os';
  onOperation: SharedFolder['onOperation'];
  readonly #world: DeviceWorld;
  readonly #folders: WorkingFolders;
  readonly #delays: FileDelays;
  readonly #writes = new SlowWrites();
  /** The tester's view. */
  readonly #own: ProcessFiles;
  readonly #processes = new Map<SimNode, Process>();
  readonly #names = new WeakMap<Inode, string>();
  readonly #lastWriters = new WeakMap<Inode, SimNode>();
  /** The file of a socket → the id of the node that listens. */
  readonly #listeners = new WeakMap<Inode, number>();
  /** One file's share of the output, as of the last listing. */
  #readBytesMax = OUTPUT_BYTES_MAX;

  constructor(world: DeviceWorld, folders: WorkingFolders) {
    this.#world = world;
    this.#folders = folders;
    this.#delays = new FileDelays(world);
    // The tester makes the workers' folder anew, so nothing of the student's is in it.
    this.#own = labFiles({ folder: folders.workerFolder, capacity: CAPACITY, mayHave: () => false }, this.#wallMs);
  }

  put(name: string, content: string): void {
    const fd = this.#own.open(name, O_WRONLY | O_CREAT | O_TRUNC, 0o644);
    this.#own.write(fd, Buffer.from(content), undefined);
    this.#own.close(fd);
  }

  read(name: string): string | undefined {
    this.#writes.advanceTo(this.#world.nowMs);
    const inode = inodeAt(this.#own, name);
    if (inode?.kind !== 'file') return undefined;
    const bytes = Buffer.allocUnsafe(Math.min(inode.size, this.#readBytesMax));
    this.#own.system.inodes.read(inode, 0, bytes);
    return bytes.toString();
  }

  lastWriterOf(name: string): SimNode | undefined {
    const inode = inodeAt(this.#own, name);
    return inode && this.#lastWriters.get(inode);
  }

  names(): string[] {
    const folder = this.#own.system.inodes.at(this.#own.cwd);
    const names = folder.kind === 'folder' ? this.#own.system.names(folder) : [];
    const outputs = names.filter((name) => name.startsWith('mr-out')).length;
    this.#readBytesMax = Math.floor(OUTPUT_BYTES_MAX / (outputs + 1));
    return names;
  }

  onRequest(node: SimNode, requestId: number, operation: string, json: string): void {
    const world = this.#world;
    const process = this.#processOf(node);
    if (process.isWaiting) throw new ProtocolViolation(`the system call '${operation}' in the middle of another one`);
    const args = argumentsOf(json).map((arg) => (typeof arg === 'object' ? null : arg)) as JsValue[];
    const carryOut = (step: () => Outcome, delayMs: () => number) => {
      this.#writes.advanceTo(world.nowMs);
      process.files.atTime(this.#wallMs);
      const outcome = attempt(step);
      process.isWaiting = false;
      if (requestId === 0 || !node.isAlive) return;
      if (outcome instanceof FileError) world.answer(node, requestId, { error: outcome.code }, delayMs());
      else if (typeof outcome === 'string') world.answer(node, requestId, { value: outcome }, delayMs());
      else {
        process.isWaiting = true;
        world.scheduler.scheduleTask(outcome.ms, () => {
          if (this.#processes.get(node) === process) carryOut(outcome.end, () => 0);
        });
      }
    };
    const perform = () => this.#perform(process, operation.slice('os.'.length), args);
    carryOut(perform, () => this.#delays.drawMs(node, 0));
  }

  onStop(node: SimNode): void {
    const files = this.#processes.get(node)?.files;
    if (files === undefined) return;
    this.#writes.advanceTo(this.#world.nowMs);
    this.#writes.cutOff(files);
    this.#processes.delete(node);
    files.leave();
  }

  get #wallMs(): number {
    return 1_000 * EPOCH_S + Math.floor(this.#world.nowMs);
  }

  #processOf(node: SimNode): Process {
    let process = this.#processes.get(node);
    if (process === undefined) {
      const files = new ProcessFiles(this.#own.system);
      const folder = this.#folders[node.kind === 'coordinator' ? 'coordinatorFolder' : 'workerFolder'];
      // Another process may have removed the folder.
      attempt(() => files.chdir(files.at(`${HAND_OUT}/${folder}`)));
      process = { node, files, reading: new Set(), isWaiting: false };
      this.#processes.set(node, process);
    }
    return process;
  }

  #perform(process: Process, name: string, args: JsValue[]): Outcome {
    const { files, node } = process;
    const [first, second, third] = args;
    switch (name) {
      case 'open':
        return this.#open(process, String(first), natural(second), third);
      case 'read':
        return this.#read(process, natural(first), natural(second), position(third));
      case 'write':
        return this.#write(process, natural(first), Buffer.from(String(second), 'base64'), position(third));
      case 'getdents': {
        const names = Buffer.alloc(Math.min(natural(second), FIRST_BYTES));
        const length = files.readNames(natural(first), names);
        this.#reportReading(process, natural(first), 'list');
        return names.toString('base64', 0, length);
      }
      case 'rename':
        return this.#rename(process, String(first), String(second));
      // The two calls of `src/languages/go/guest/net`, whose sockets are only files.
      case 'bind': {
        const fd = Number(systemCall(files, 'open', [first, O_CREAT | OPEN_FLAGS.O_EXCL, 0o755]));
        this.#listeners.set(files.of(fd), node.id);
        return systemCall(files, 'close', [fd]);
      }
      case 'connect':
        return String(this.#listeners.get(files.at(String(first))) ?? '');
      default: {
        const result = systemCall(files, name, args);
        this.#reportOther(process, name, first, second);
        return result;
      }
    }
  }

  #open(process: Process, path: string, flags: number, mode: JsValue): Outcome {
    const { files } = process;
    const isNew = inodeAt(files, path) === undefined;
    const onlyReads = (flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) === 0;
    const name = this.#nameOf(files, path);
    if (isNew && onlyReads) this.#report(process, 'read', name);
    const fd = Number(systemCall(files, 'open', [path, flags, mode]));
    const inode = files.of(fd);
    process.reading.delete(fd);
    this.#names.set(inode, name);
    const opened = () => `${fd} ${systemCall(files, 'fstat', [fd])}`;
    if (inode.kind !== 'file') return opened();
    if (isNew || flags & O_TRUNC) this.#reportWrite(process, inode, '', ...(flags & O_TRUNC ? [] : ['0']));
    if (!onlyReads) return opened();
    const { ms, end } = this.#read(process, fd, FIRST_BYTES, undefined);
    return { ms, end: () => `${opened()} ${end()}` };
  }

  /** A read returns what is there at its end. */
  #read(process: Process, fd: number, wanted: number, at: number | undefined): Exclude<Outcome, string> {
    const { files, node } = process;
    const inode = files.of(fd);
    files.read(fd, new Uint8Array(), at);
    const left = () => (inode.kind === 'file' ? Math.max(0, inode.size - (at ?? files.seek(fd, 0, 1))) : 0);
    const length = () => Math.min(wanted, left(), READ_BYTES_MAX);
    if (inode.kind === 'file') this.#reportReading(process, fd, 'read', this.#nameOfOpen(inode));
    const end = () => {
      const bytes = Buffer.allocUnsafe(length());
      return bytes.toString('base64', 0, files.read(fd, bytes, at));
    };
    return { ms: this.#delays.drawMs(node, length()), end };
  }

  #write(process: Process, fd: number, bytes: Buffer, at: number | undefined): Outcome {
    const { files, node } = process;
    const inode = files.of(fd);
    files.write(fd, new Uint8Array(), at);
    if (inode.kind !== 'file' || bytes.length === 0) return String(bytes.length);
    const appends = (files.flagsOf(fd) & O_APPEND) !== 0;
    const [startMs, ms] = [this.#world.nowMs, this.#delays.drawMs(node, bytes.length)];
    const write: SlowWrite = { files, fd, inode, bytes, at, appends, startMs, endMs: startMs + ms, written: 0 };
    this.#writes.begin(write);
    const place = appends ? 'end' : String(Math.min(at ?? files.seek(fd, 0, 1), OFFSET_MAX));
    this.#reportWrite(process, inode, bytes.toString(), place);
    const end = () => {
      // The scheduler rounds times, so this may be just before the write's end.
      this.#writes.finish(write);
      if (write.failure !== undefined) throw write.failure;
      return String(bytes.length);
    };
    return { ms, end };
  }

  #rename({ node, files }: Process, from: string, to: string): string {
    const [old, name] = [this.#nameOf(files, from), this.#nameOf(files, to)];
    const inode = inodeAt(files, from);
    this.onOperation?.(node, 'rename', old, name);
    if (!node.isAlive) return '';
    if (inode === undefined) this.#tell(node, 'rename', [old, name]);
    systemCall(files, 'rename', [from, to]);
    if (inode?.kind === 'file') {
      this.#names.set(inode, name);
      this.#tell(node, 'rename', [old, name]);
    }
    for (const inner of inode?.kind === 'folder' ? files.system.names(inode) : [])
      this.#report({ node }, 'rename', `${old}/${inner}`, `${name}/${inner}`);
    return '';
  }

  #reportOther(process: Process, call: string, first: JsValue, second: JsValue): void {
    const { files } = process;
    const nameOf = (path: JsValue) => this.#nameOf(files, String(path));
    if (call === 'unlink') this.#report(process, 'remove', nameOf(first));
    if (call === 'link' || call === 'symlink') this.#report(process, 'link', nameOf(first), nameOf(second));
    if (call === 'truncate' && second === 0) this.#report(process, 'write', nameOf(first), '');
    if (call === 'ftruncate' && second === 0) this.#reportWrite(process, files.of(natural(first)), '');
  }

  #reportReading(process: Process, fd: number, operation: 'read' | 'list', ...args: string[]): void {
    if (process.reading.has(fd)) return;
    process.reading.add(fd);
    this.#report(process, operation, ...args);
  }

  #reportWrite(process: Process, inode: Inode, ...args: string[]): void {
    this.#lastWriters.set(inode, process.node);
    if (inode.links > 0) this.#report(process, 'write', this.#nameOfOpen(inode), ...args);
  }

  #report({ node }: Pick<Process, 'node'>, operation: FileOperation, ...args: string[]): void {
    this.onOperation?.(node, operation, args[0] ?? '', args[1] ?? '');
    this.#tell(node, operation, args);
  }

  #tell(node: SimNode, operation: FileOperation, args: readonly string[]): void {
    this.#world.observers.onRequest?.(node, REPORTED, operation, JSON.stringify(args));
  }

  #nameOfOpen(inode: Inode): string {
    return known(this.#names.get(inode), 'name of an open file');
  }

  #nameOf(files: ProcessFiles, path: string): string {
    if (path === '' || (files.cwd === this.#own.cwd && !path.includes('/'))) return path;
    const home = `${HAND_OUT}/${this.#folders.workerFolder}`;
    const cwd = files.cwd === this.#own.cwd ? home : attempt(() => files.cwdPath);
    const whole = posix.resolve(typeof cwd === 'string' ? cwd : '/', path);
    return whole.startsWith(HAND_OUT) ? posix.relative(home, whole) : whole;
  }
}

/** Makes a call that takes no time. A text in its result is in Base64. */
function systemCall(files: ProcessFiles, name: string, args: readonly JsValue[]): string {
  const call = Object.hasOwn(PROCESS_CALLS, name) ? PROCESS_CALLS[name] : FILE_CALLS[name];
  if (typeof call !== 'function') throw new ProtocolViolation(`there is no system call '${name}'`);
  if (args.some((arg) => typeof arg === 'string' && arg.includes('\0'))) throw new FileError('EINVAL');
  const asBytes = args.slice(0, 3).map((arg) => (typeof arg === 'string' ? Buffer.from(arg).toString('latin1') : arg));
  const result = call.apply({ files }, asBytes);
  if (typeof result === 'string') return Buffer.from(result).toString('base64');
  return typeof result === 'object' ? STAT.map((field) => (result as JsTable)[field]).join() : String(result ?? '');
}

function inodeAt(files: ProcessFiles, path: string): Inode | undefined {
  const entry = attempt(() => files.system.find(files, path, { follows: true }));
  return entry instanceof FileError ? undefined : entry.inode;
}
