import { attempt, type Capacity, FileError, type Folder, type Inode, Inodes, type NewInode } from './inodes.ts';

/** The content of a real file, or the names in a real folder; undefined: there is none that the machine may see. */
export type ReadReal = (path: string) => Uint8Array | string[] | undefined;

export interface FileSystemOptions {
  capacity: Capacity;
  /** True if programs run as root, for whom permissions do not count. */
  isRoot: boolean;
  /** Tells whether the real machine may have a path that this one lacks. Writing to it then makes whatever is missing. */
  mayExist?: (path: string, caller: { cwdPath: string }) => boolean;
  /** Gives the files that are there at the start. They are read when a program first asks for them. */
  readReal?: ReadReal;
  /** Hears each path that leads to no file. */
  onMissing?: (path: string) => void;
}

/** The process that makes a call: its working directory, and its time of day. */
export interface Caller {
  cwd: number;
  nowMs: number;
}

/** The place to which a path leads. */
export interface Entry {
  folder: Folder;
  /** The last part of the path, which may be `.` or `..`. */
  name: string;
  inode: Inode | undefined;
  /** True if the path ends with a slash. */
  wantsFolder: boolean;
}

/** The owner's bits of a mode. All files belong to the one user. */
export const MAY = { read: 0o400, write: 0o200, search: 0o100 } as const;

export const ROOT = 1;

/** The limits of Linux. */
const [NAME_BYTES_MAX, PATH_BYTES_MAX, SYMLINKS_MAX] = [255, 4_095, 40];

/** A tree of folders in memory, with the rules and errors of Linux. Nothing is ever written to a disk. */
export class FileSystem {
  readonly options: FileSystemOptions;
  readonly inodes: Inodes;

  private constructor(options: FileSystemOptions, inodes: Inodes) {
    this.options = options;
    this.inodes = inodes;
  }

  /** A file system with `/tmp`, `/var/tmp` and `/dev/null`. */
  static create(options: FileSystemOptions, nowMs: number): FileSystem {
    const files = new FileSystem(options, new Inodes(options.capacity));
    const root = files.inodes.add(realInode('', options.readReal?.('/') ?? [], ROOT), nowMs);
    files.inodes.count(root, 'links', 1);
    const caller = { cwd: ROOT, nowMs };
    for (const path of ['/tmp/.', '/var/tmp/.']) files.find(caller, path, { makesPath: true });
    const device = files.find(caller, '/dev/null', { makesPath: true });
    if (device.inode === undefined) files.add(caller, device, { kind: 'null', mode: 0o666 });
    return files;
  }

  copy(): FileSystem {
    return new FileSystem(this.options, this.inodes.copy());
  }

  require(inode: Inode, rights: number): void {
    if (!this.options.isRoot && (inode.mode & rights) !== rights) throw new FileError('EACCES');
  }

  /**
   * Follows a path, whose last part need not exist.
   *
   * @param how `follows`: a symbolic link at the end is followed, too. `makesPath`: missing folders are made on the way.
   */
  find(caller: Caller, path: string, how: { follows?: boolean; makesPath?: boolean } = {}): Entry {
    if (path === '') throw new FileError('ENOENT');
    if (Buffer.byteLength(path) > PATH_BYTES_MAX) throw new FileError('ENAMETOOLONG');
    const rest = namesIn(path);
    let wantsFolder = path.endsWith('/');
    let folder = this.inodes.at(path.startsWith('/') ? ROOT : caller.cwd);
    for (let symlinks = 0; ;) {
      if (folder.kind !== 'folder') throw new FileError('ENOTDIR');
      this.require(folder, MAY.search);
      const name = rest.pop() ?? '.';
      const entry: Entry = { folder, name, inode: this.#lookUp(folder, name), wantsFolder };
      const { inode } = entry;
      if (inode === undefined && !how.makesPath) this.options.onMissing?.(path);
      if (inode?.kind === 'symlink' && (rest.length > 0 || how.follows)) {
        if (++symlinks > SYMLINKS_MAX) throw new FileError('ELOOP');
        wantsFolder ||= rest.length === 0 && inode.target.endsWith('/');
        rest.push(...namesIn(inode.target));
        if (inode.target.startsWith('/')) folder = this.inodes.at(ROOT);
      } else if (rest.length === 0) return entry;
      else if (inode === undefined && !how.makesPath) throw new FileError('ENOENT');
      else folder = inode ?? this.add(caller, entry, newFolder(folder.ino, 0o755));
    }
  }

  /** The inode at a path, which has to exist. */
  get(caller: Caller, path: string, follows: boolean): Inode {
    return existing(this.find(caller, path, { follows: follows || path.endsWith('/') }));
  }

  /** The folder at an absolute path; undefined if there is none that a process could enter. */
  folderAt(path: string): Inode | undefined {
    const folder = attempt(() => this.get({ cwd: ROOT, nowMs: 0 }, `${path}/.`, true));
    return folder instanceof FileError ? undefined : folder;
  }

  /** The names in a folder, in order. */
  names({ entries }: Folder): string[] {
    return [...entries.keys()].sort();
  }

  /** The absolute path of a folder. */
  pathOf(start: Folder): string {
    if (start.links === 0) throw new FileError('ENOENT');
    let path = '';
    for (let folder: Inode = start; folder.kind === 'folder' && folder.ino !== ROOT;) {
      const { ino } = folder;
      folder = this.inodes.at(folder.parent);
      const entries = folder.kind === 'folder' ? [...folder.entries] : [];
      path = `/${entries.find(([, other]) => other === ino)?.[0]}${path}`;
    }
    return path || '/';
  }

  /** Gives a new or an existing inode a name that is not taken. */
  add({ nowMs }: Caller, entry: Entry, added: NewInode | Inode): Inode {
    if (entry.inode !== undefined) throw new FileError('EEXIST');
    if (entry.folder.links === 0 || (entry.wantsFolder && added.kind !== 'folder')) throw new FileError('ENOENT');
    this.require(entry.folder, MAY.write);
    this.inodes.requireRoom();
    return this.#link(entry, 'ino' in added ? added : this.inodes.add(added, nowMs), nowMs);
  }

  unlink(caller: Caller, path: string): void {
    const entry = this.find(caller, path);
    const inode = existing(entry);
    this.require(entry.folder, MAY.write);
    if (inode.kind === 'folder') throw new FileError('EISDIR');
    this.#unlink(entry, inode, caller.nowMs);
  }

  rmdir(caller: Caller, path: string): void {
    const entry = this.find(caller, path);
    const inode = existing(entry);
    if (isDots(entry)) throw new FileError(entry.name === '.' ? 'EINVAL' : 'ENOTEMPTY');
    this.require(entry.folder, MAY.write);
    requireEmptyFolder(inode);
    this.#unlink(entry, inode, caller.nowMs);
  }

  rename(caller: Caller, fromPath: string, toPath: string): void {
    const [from, to] = [this.find(caller, fromPath), this.find(caller, toPath)];
    if (isDots(from) || isDots(to)) throw new FileError('EBUSY');
    const inode = existing(from);
    if (to.folder.links === 0) throw new FileError('ENOENT');
    if (to.wantsFolder && inode.kind !== 'folder') throw new FileError('ENOTDIR');
    if (this.#isWithin(to.folder, inode)) throw new FileError('EINVAL');
    if (to.inode !== undefined && this.#isWithin(from.folder, to.inode)) throw new FileError('ENOTEMPTY');
    if (to.inode === inode) return;
    for (const { folder } of [from, to]) this.require(folder, MAY.write);
    if (to.inode !== undefined && inode.kind === 'folder') requireEmptyFolder(to.inode);
    else if (to.inode?.kind === 'folder') throw new FileError('EISDIR');
    if (inode.kind === 'folder' && from.folder !== to.folder) this.require(inode, MAY.write);
    if (to.inode !== undefined) this.#unlink(to, to.inode, caller.nowMs);
    this.#link(to, inode, caller.nowMs);
    this.#unlink(from, inode, caller.nowMs);
  }

  #isWithin(start: Folder, outer: Inode): boolean {
    let folder: Inode = start;
    while (folder !== outer && folder.kind === 'folder' && folder.ino !== ROOT) folder = this.inodes.at(folder.parent);
    return folder === outer;
  }

  #link({ folder, name }: Pick<Entry, 'folder' | 'name'>, inode: Inode, nowMs: number): Inode {
    folder.entries.set(name, inode.ino);
    folder.mtimeMs = nowMs;
    if (inode.kind === 'folder') inode.parent = folder.ino;
    this.inodes.count(inode, 'links', 1);
    return inode;
  }

  #unlink({ folder, name }: Entry, inode: Inode, nowMs: number): void {
    folder.entries.delete(name);
    folder.mtimeMs = nowMs;
    this.inodes.count(inode, 'links', -1);
  }

  #lookUp(folder: Folder, name: string): Inode | undefined {
    if (Buffer.byteLength(name) > NAME_BYTES_MAX) throw new FileError('ENAMETOOLONG');
    if (name === '.') return folder;
    // The parent of a removed folder may be gone, too.
    if (name === '..') return folder.links === 0 ? undefined : this.inodes.at(folder.parent);
    const found = folder.entries.get(name);
    if (typeof found !== 'string') return found === undefined ? undefined : this.inodes.at(found);
    const content = this.options.readReal?.(found);
    folder.entries.delete(name);
    if (content === undefined) return undefined;
    const { mtimeMs, atimeMs: createdMs } = folder;
    return this.#link({ folder, name }, this.inodes.add(realInode(found, content, folder.ino), createdMs), mtimeMs);
  }
}

export function newFolder(parent: number, mode: number): NewInode {
  return { kind: 'folder', mode, parent, entries: new Map() };
}

function realInode(path: string, content: Uint8Array | string[], parent: number): NewInode {
  return Array.isArray(content)
    ? { kind: 'folder', mode: 0o755, parent, entries: new Map(content.map((name) => [name, `${path}/${name}`])) }
    : { kind: 'file', mode: 0o644, size: content.length, buffer: content };
}

/** The inode of an entry, which has to exist. */
export function existing({ inode, wantsFolder }: Entry): Inode {
  if (inode === undefined) throw new FileError('ENOENT');
  if (wantsFolder && inode.kind !== 'folder') throw new FileError('ENOTDIR');
  return inode;
}

function requireEmptyFolder(inode: Inode): void {
  if (inode.kind !== 'folder') throw new FileError('ENOTDIR');
  if (inode.entries.size > 0) throw new FileError('ENOTEMPTY');
}

function isDots({ name }: Entry): boolean {
  return name === '.' || name === '..';
}

/** The parts of a path, the last one first. */
function namesIn(path: string): string[] {
  const names = path.split('/').filter((name) => name !== '');
  return names.reverse();
}
