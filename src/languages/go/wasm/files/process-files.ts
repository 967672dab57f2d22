import { type Caller, existing, type FileSystem, MAY, newFolder, ROOT } from './file-system.ts';
import { FileError, type Folder, type Inode } from './inodes.ts';

/** The flags of `open`, with the numbers of Go's package `syscall`. */
export const OPEN_FLAGS = {
  O_WRONLY: 0o1,
  O_RDWR: 0o2,
  O_CREAT: 0o100,
  O_EXCL: 0o200,
  O_TRUNC: 0o1000,
  O_APPEND: 0o2000,
  O_DIRECTORY: 0o20000,
} as const;
const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DIRECTORY } = OPEN_FLAGS;

interface Descriptor {
  ino: number;
  flags: number;
  /** In a file the position of a byte, in a folder that of a name. */
  offset: number;
  /** The names in a folder, as they were when the first one was read. */
  names?: readonly string[];
}

/** The standard output of a standalone program, which carries its messages (`src/languages/go/guest/maelstrom`). */
export const OUTPUT_FD = 99;
const FIRST_FD = 100;
/** A logger may open its file for every line, and leave the closing to the garbage collector. */
const DESCRIPTORS_MAX = 2 ** 18;
/** An estimate of the memory for one of them. */
const DESCRIPTOR_BYTES = 128;
const MODE_BITS = 0o7777;

/** Stands for the three standard streams. Output never arrives here, and the input is empty. */
const STREAM: Inode = { kind: 'pipe', ino: 0, mode: 0o600, links: 1, uses: 1, atimeMs: 0, mtimeMs: 0 };

/** A process's view of a file system: its working directory, its umask and its open files. */
export class ProcessFiles implements Caller {
  readonly system: FileSystem;
  nowMs = 0;
  cwd = ROOT;
  umask = 0o022;
  #open = new Map<number, Descriptor>();
  #closed: number[] = [];

  constructor(system: FileSystem) {
    this.system = system;
  }

  /** The same view of a copy of the file system. */
  copy(): ProcessFiles {
    const copy = Object.assign(new ProcessFiles(this.system.copy()), { cwd: this.cwd, umask: this.umask });
    copy.#open = new Map([...this.#open].map(([fd, descriptor]) => [fd, { ...descriptor }]));
    copy.#closed = [...this.#closed];
    return copy;
  }

  /** Sets the time of day for the next system call. */
  atTime(nowMs: number): this {
    this.nowMs = nowMs;
    return this;
  }

  get memoryBytes(): number {
    return this.system.inodes.memoryBytes + (this.#open.size + this.#closed.length) * DESCRIPTOR_BYTES;
  }

  /** Closes everything, at the end of the process. */
  leave(): void {
    for (const fd of this.#open.keys()) this.close(fd);
    this.chdir(this.system.inodes.at(ROOT));
  }

  at(path: string, follows = true): Inode {
    return this.system.get(this, path, follows);
  }

  of(fd: number): Inode {
    return isStream(fd) ? STREAM : this.system.inodes.at(this.#descriptor(fd).ino);
  }

  open(path: string, flags: number, mode: number): number {
    const { system } = this;
    if (this.#open.size >= DESCRIPTORS_MAX) throw new FileError('EMFILE');
    const makesPaths = (writes(flags) || (flags & O_CREAT) !== 0) && this.#mayExist(path);
    const creates = (flags & O_CREAT) !== 0 || (makesPaths && writes(flags));
    const isExclusive = (flags & O_CREAT) !== 0 && (flags & O_EXCL) !== 0;
    const follows = !isExclusive && !(creates && path.endsWith('/'));
    const entry = system.find(this, path, { follows, makesPath: creates && makesPaths });
    if (creates && entry.wantsFolder) throw new FileError('EISDIR');
    const inode =
      isExclusive || (creates && entry.inode === undefined)
        ? system.add(this, entry, { kind: 'file', mode: this.#masked(mode), size: 0, buffer: new Uint8Array() })
        : this.#openExisting(existing(entry), flags);
    system.inodes.count(inode, 'uses', 1);
    const fd = this.#closed.pop() ?? FIRST_FD + this.#open.size;
    this.#open.set(fd, { ino: inode.ino, flags, offset: 0 });
    return fd;
  }

  #openExisting(inode: Inode, flags: number): Inode {
    const changes = writes(flags) || (flags & O_TRUNC) !== 0;
    if (inode.kind === 'folder' && (changes || flags & O_CREAT)) throw new FileError('EISDIR');
    if (inode.kind !== 'folder' && flags & O_DIRECTORY) throw new FileError('ENOTDIR');
    this.system.require(inode, (flags & O_WRONLY ? 0 : MAY.read) | (changes ? MAY.write : 0));
    if (inode.kind === 'file' && flags & O_TRUNC) this.#truncate(inode, 0);
    return inode;
  }

  close(fd: number): void {
    if (isStream(fd)) return;
    this.system.inodes.count(this.of(fd), 'uses', -1);
    this.#open.delete(fd);
    this.#closed.push(fd);
  }

  /** @param at undefined: at the descriptor's offset, which advances. */
  read(fd: number, into: Uint8Array, at: number | undefined): number {
    if (isStream(fd)) return 0;
    const [descriptor, inode] = [this.#descriptor(fd), this.of(fd)];
    if (descriptor.flags & O_WRONLY) throw new FileError('EBADF');
    if (inode.kind === 'folder') throw new FileError('EISDIR');
    const count = inode.kind === 'file' ? this.system.inodes.read(inode, at ?? descriptor.offset, into) : 0;
    if (at === undefined) descriptor.offset += count;
    return count;
  }

  /** @param at as for {@link read}. */
  write(fd: number, bytes: Uint8Array, at: number | undefined): number {
    const [descriptor, inode] = [this.#descriptor(fd), this.of(fd)];
    if (!writes(descriptor.flags)) throw new FileError('EBADF');
    if (inode.kind !== 'file' || bytes.length === 0) return bytes.length;
    const start = descriptor.flags & O_APPEND ? inode.size : (at ?? descriptor.offset);
    this.system.inodes.write(inode, start, bytes);
    inode.mtimeMs = this.nowMs;
    if (at === undefined) descriptor.offset = start + bytes.length;
    return bytes.length;
  }

  seek(fd: number, offset: number, whence: number): number {
    const [descriptor, inode] = [this.#descriptor(fd), this.of(fd)];
    const origin = [0, descriptor.offset, inode.kind === 'file' ? inode.size : 0][whence];
    if (origin === undefined || origin + offset < 0 || !Number.isSafeInteger(origin + offset))
      throw new FileError('EINVAL');
    descriptor.offset = origin + offset;
    return descriptor.offset;
  }

  /** Writes the next names of a folder as Go reads them: each after the length of its entry, in two bytes. */
  readNames(fd: number, into: Uint8Array): number {
    const [folder, descriptor] = [asFolder(this.of(fd)), this.#descriptor(fd)];
    if (folder.links === 0) throw new FileError('ENOENT');
    if (descriptor.offset === 0 || descriptor.names === undefined) descriptor.names = this.system.names(folder);
    const buffer = Buffer.from(into.buffer, into.byteOffset, into.length);
    let end = 0;
    for (; descriptor.offset < descriptor.names.length; descriptor.offset++) {
      const name = descriptor.names[descriptor.offset]!;
      const length = 2 + Buffer.byteLength(name);
      if (end + length > buffer.length) break;
      buffer.write(name, buffer.writeUInt16LE(length, end));
      end += length;
    }
    return end;
  }

  truncate(path: string, size: number): void {
    const inode = this.at(path);
    if (inode.kind === 'folder') throw new FileError('EISDIR');
    this.system.require(inode, MAY.write);
    this.#truncate(inode, size);
  }

  ftruncate(fd: number, size: number): void {
    if (isStream(fd) || !writes(this.#descriptor(fd).flags)) throw new FileError('EINVAL');
    this.#truncate(this.of(fd), size);
  }

  #truncate(inode: Inode, size: number): void {
    if (inode.kind !== 'file') throw new FileError('EINVAL');
    this.system.inodes.truncate(inode, size);
    inode.mtimeMs = this.nowMs;
  }

  mkdir(path: string, mode: number): void {
    const entry = this.system.find(this, path, { makesPath: this.#mayExist(path) });
    this.system.add(this, entry, newFolder(entry.folder.ino, this.#masked(mode)));
  }

  symlink(target: string, path: string): void {
    this.system.add(this, this.system.find(this, path), { kind: 'symlink', mode: 0o777, target });
  }

  link(from: string, to: string): void {
    const [inode, entry] = [this.at(from, false), this.system.find(this, to)];
    if (inode.kind === 'folder' && entry.inode === undefined) {
      if (entry.wantsFolder) throw new FileError('ENOENT');
      this.system.require(entry.folder, MAY.write);
      throw new FileError('EPERM');
    }
    this.system.add(this, entry, inode);
  }

  chmod(inode: Inode, mode: number): void {
    if (inode !== STREAM) inode.mode = mode & MODE_BITS;
  }

  chdir(inode: Inode): void {
    const { inodes } = this.system;
    if (inode.ino !== ROOT) this.system.require(asFolder(inode), MAY.search);
    // The root cannot be removed, so its uses are not counted.
    if (inode.ino !== ROOT) inodes.count(inode, 'uses', 1);
    if (this.cwd !== ROOT) inodes.count(inodes.at(this.cwd), 'uses', -1);
    this.cwd = inode.ino;
  }

  get cwdPath(): string {
    return this.system.pathOf(asFolder(this.system.inodes.at(this.cwd)));
  }

  flagsOf(fd: number): number {
    return this.#descriptor(fd).flags;
  }

  #mayExist(path: string): boolean {
    return this.system.options.mayExist?.(path, this) === true;
  }

  #masked(mode: number): number {
    return mode & MODE_BITS & ~this.umask;
  }

  #descriptor(fd: number): Descriptor {
    const descriptor = this.#open.get(fd);
    if (descriptor === undefined) throw new FileError(isStream(fd) ? 'ESPIPE' : 'EBADF');
    return descriptor;
  }
}

function isStream(fd: number): boolean {
  return (fd >= 0 && fd <= 2) || fd === OUTPUT_FD;
}

function writes(flags: number): boolean {
  return (flags & (O_WRONLY | O_RDWR)) !== 0;
}

function asFolder(inode: Inode): Folder {
  if (inode.kind !== 'folder') throw new FileError('ENOTDIR');
  return inode;
}
