import { known } from '../../../../base/assert.ts';

type Code =
  | 'EPERM'
  | 'ENOENT'
  | 'EIO'
  | 'EBADF'
  | 'EACCES'
  | 'EBUSY'
  | 'EEXIST'
  | 'ENOTDIR'
  | 'EISDIR'
  | 'EINVAL'
  | 'EMFILE'
  | 'EFBIG'
  | 'ENOSPC'
  | 'ESPIPE'
  | 'ENAMETOOLONG'
  | 'ENOTEMPTY'
  | 'ELOOP';

/** A system call on files has failed, as it would on Linux. */
export class FileError extends Error {
  override name = 'FileError';
  readonly code: Code;

  constructor(code: Code) {
    super(code);
    this.code = code;
  }
}

/** The result of a system call, or the error with which it has failed. */
export function attempt<Result>(call: () => Result): Result | FileError {
  try {
    return call();
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}

interface Attributes {
  ino: number;
  /** The bits of the permissions. */
  mode: number;
  /** The numbers of its names and of its descriptors. It is freed when both are 0. */
  links: number;
  uses: number;
  atimeMs: number;
  mtimeMs: number;
}

export interface File extends Attributes {
  kind: 'file';
  size: number;
  /** Bytes behind the buffer are zero. Undefined: the content was dropped for lack of space. */
  buffer: Uint8Array | undefined;
}

export interface Folder extends Attributes {
  kind: 'folder';
  parent: number;
  /** Name → inode; or the path of a real file or folder that has not been read yet. */
  entries: Map<string, number | string>;
}

interface Symlink extends Attributes {
  kind: 'symlink';
  target: string;
}

/** `/dev/null`, or a standard stream. */
interface Device extends Attributes {
  kind: 'null' | 'pipe';
}

export type Inode = File | Folder | Symlink | Device;

type Without<Each, Keys extends PropertyKey> = Each extends unknown ? Omit<Each, Keys> : never;
export type NewInode = Without<Inode, Exclude<keyof Attributes, 'mode'>>;

/** The room in a file system. */
export interface Capacity {
  /** Of the contents of all files together. */
  bytes: number;
  /** Files and folders. Each further name of a file counts as one. */
  names: number;
  /** True if a write that does not fit succeeds, and the file's content is dropped. Reading it then fails. */
  dropsContent: boolean;
}

/** An estimate of the memory for an inode with its name. */
const NAME_BYTES = 512;
const FILE_BYTES_MAX = 2 ** 40;
const EMPTY = new Uint8Array();

/** The files and folders of a file system by their numbers, and the space that they take. */
export class Inodes {
  readonly #capacity: Capacity;
  #state = { all: new Map<number, Inode>(), nextIno: 1, names: 0, bytes: 0 };

  constructor(capacity: Capacity) {
    this.#capacity = capacity;
  }

  copy(): Inodes {
    const copy = new Inodes(this.#capacity);
    copy.#state = structuredClone(this.#state);
    return copy;
  }

  get memoryBytes(): number {
    return this.#state.bytes + this.#state.all.size * NAME_BYTES;
  }

  at(ino: number): Inode {
    return known(this.#state.all.get(ino), 'inode');
  }

  /** Throws ENOSPC unless there is room for another name. A removed file counts while it is open. */
  requireRoom(): void {
    if (Math.max(this.#state.names, this.#state.all.size) >= this.#capacity.names) throw new FileError('ENOSPC');
  }

  add(fields: NewInode, nowMs: number): Inode {
    const inode = { ...fields, ino: this.#state.nextIno++, links: 0, uses: 0, atimeMs: nowMs, mtimeMs: nowMs };
    this.#state.all.set(inode.ino, inode);
    this.#state.bytes += bytesOf(inode);
    return inode;
  }

  /** Counts a name or a descriptor that has come or gone. */
  count(inode: Inode, field: 'links' | 'uses', change: 1 | -1): void {
    inode[field] += change;
    if (field === 'links') this.#state.names += change;
    if (inode.links > 0 || inode.uses > 0) return;
    this.#state.all.delete(inode.ino);
    this.#state.bytes -= bytesOf(inode);
  }

  /** @returns the number of bytes that were read. */
  read({ buffer, size }: File, at: number, into: Uint8Array): number {
    const count = Math.max(0, Math.min(into.length, size - at));
    if (count === 0) return 0;
    if (buffer === undefined) throw new FileError('EIO');
    into.fill(0, 0, count).set(buffer.subarray(at, at + count));
    return count;
  }

  write(file: File, at: number, bytes: Uint8Array): void {
    const end = at + bytes.length;
    if (end > FILE_BYTES_MAX) throw new FileError('EFBIG');
    if (file.buffer !== undefined && end > file.buffer.length) this.#grow(file, file.buffer, end);
    file.buffer?.set(bytes, at);
    file.size = Math.max(file.size, end);
  }

  truncate(file: File, size: number): void {
    if (size > FILE_BYTES_MAX) throw new FileError('EFBIG');
    if (size === 0) this.#setBuffer(file, EMPTY);
    else if (size < file.size) this.#setBuffer(file, file.buffer?.slice(0, size));
    file.size = size;
  }

  #grow(file: File, old: Uint8Array, length: number): void {
    const free = this.#capacity.bytes - this.#state.bytes + old.length;
    if (length > free && !this.#capacity.dropsContent) throw new FileError('ENOSPC');
    // A file leaves half of the remaining space to the others.
    const spare = Math.min(old.length, Math.floor((free - length) / 2));
    const buffer = length > free ? undefined : new Uint8Array(length + spare);
    buffer?.set(old);
    this.#setBuffer(file, buffer);
  }

  #setBuffer(file: File, buffer: Uint8Array | undefined): void {
    this.#state.bytes += (buffer?.length ?? 0) - bytesOf(file);
    file.buffer = buffer;
  }
}

function bytesOf(inode: Inode): number {
  return inode.kind === 'file' ? (inode.buffer?.length ?? 0) : 0;
}
