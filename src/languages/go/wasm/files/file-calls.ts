import { type JsCaller, type JsTable, type JsValue, table } from '../js-values.ts';
import { FileError, type Inode } from './inodes.ts';
import { OPEN_FLAGS, type ProcessFiles } from './process-files.ts';

/** A system call. Its arguments are those of Node's function of that name, which Go's package `syscall` expects. */
type FileCall = (files: ProcessFiles, ...args: JsValue[]) => unknown;

/** The one user of a machine, unless that is root. */
export const USER_ID = 1_000;
/** Stands for an owner that `chown` leaves as it is. */
const SAME_ID = 2 ** 32 - 1;
const TYPE_BITS = { pipe: 0o010000, null: 0o020000, folder: 0o040000, file: 0o100000, symlink: 0o120000 } as const;
const [BLOCK_BYTES, SECTOR_BYTES, TEXT_BYTES_MAX] = [4_096, 512, 4_095];

const CALLS: Readonly<Record<string, FileCall>> = {
  open: (files, path, flags, mode) => files.open(text(path), natural(flags), natural(mode)),
  close: (files, fd) => files.close(integer(fd)),
  read: (files, fd, into, _offset, _length, at) => files.read(integer(fd), bytes(into), position(at)),
  write: (files, fd, from, _offset, _length, at) => files.write(integer(fd), bytes(from), position(at)),
  seek: (files, fd, offset, whence) => files.seek(integer(fd), integer(offset), integer(whence)),
  getdents: (files, fd, into) => files.readNames(integer(fd), bytes(into)),
  fsync: (files, fd) => void files.of(integer(fd)),
  truncate: (files, path, size) => files.truncate(text(path), natural(size)),
  ftruncate: (files, fd, size) => files.ftruncate(integer(fd), natural(size)),
  stat: (files, path) => statOf(files, files.at(text(path))),
  lstat: (files, path) => statOf(files, files.at(text(path), false)),
  fstat: (files, fd) => statOf(files, files.of(integer(fd))),
  mkdir: (files, path, mode) => files.mkdir(text(path), natural(mode)),
  rmdir: (files, path) => files.system.rmdir(files, text(path)),
  unlink: (files, path) => files.system.unlink(files, text(path)),
  rename: (files, from, to) => files.system.rename(files, text(from), text(to)),
  link: (files, from, to) => files.link(text(from), text(to)),
  symlink: (files, target, path) => files.symlink(text(target), text(path)),
  readlink(files, path) {
    const inode = files.at(text(path), false);
    if (inode.kind !== 'symlink') throw new FileError('EINVAL');
    return inode.target;
  },
  chmod: (files, path, mode) => files.chmod(files.at(text(path)), natural(mode)),
  fchmod: (files, fd, mode) => files.chmod(files.of(integer(fd)), natural(mode)),
  chown: (files, path, ...ids) => chown(files, files.at(text(path)), ids),
  lchown: (files, path, ...ids) => chown(files, files.at(text(path), false), ids),
  fchown: (files, fd, ...ids) => chown(files, files.of(integer(fd)), ids),
  utimes(files, path, atimeS, mtimeS) {
    Object.assign(files.at(text(path)), { atimeMs: 1_000 * integer(atimeS), mtimeMs: 1_000 * integer(mtimeS) });
  },
  fchdir: (files, fd) => files.chdir(files.of(integer(fd))),
};

/** The functions of Node's `fs`, without callbacks. A call takes no time, and throws a {@link FileError} if it fails. */
export const FILE_CALLS: JsTable = table({ constants: table(OPEN_FLAGS), ...asMethods(CALLS) });

/** The same for those of Node's `process`. */
export const PROCESS_CALLS: JsTable = asMethods({
  cwd: (files) => files.cwdPath,
  chdir: (files, path) => files.chdir(files.at(text(path))),
  umask(files, mask) {
    const { umask } = files;
    files.umask = integer(mask) & 0o777;
    return umask;
  },
});

function asMethods(calls: Readonly<Record<string, FileCall>>): JsTable {
  const asMethod = (call: FileCall) =>
    function (this: JsCaller, ...args: JsValue[]): JsValue {
      return call(this.files, ...args) as JsValue;
    };
  return Object.fromEntries(Object.entries(calls).map(([name, call]) => [name, asMethod(call)]));
}

function statOf({ system }: ProcessFiles, inode: Inode): JsTable {
  const { kind, ino, mode, links, atimeMs, mtimeMs } = inode;
  const size = sizeOf(inode);
  const id = system.options.isRoot ? 0 : USER_ID;
  const space = { size, blksize: BLOCK_BYTES, blocks: Math.ceil(size / SECTOR_BYTES) };
  const identity = { dev: 1, rdev: 0, ino, nlink: links, uid: id, gid: id };
  return table({ ...identity, ...space, mode: TYPE_BITS[kind] | mode, atimeMs, mtimeMs, ctimeMs: mtimeMs });
}

function sizeOf(inode: Inode): number {
  if (inode.kind === 'file') return inode.size;
  if (inode.kind === 'symlink') return Buffer.byteLength(inode.target);
  return inode.kind === 'folder' ? BLOCK_BYTES : 0;
}

/** Owners are not kept. Only root could give a file away. */
function chown({ system }: ProcessFiles, _inode: Inode, ids: readonly JsValue[]): void {
  if (!system.options.isRoot && ids.some((id) => id !== USER_ID && id !== SAME_ID)) throw new FileError('EPERM');
}

// A program can call these functions directly, with any values.

/** Texts arrive as bytes, one for each character. */
function text(value: JsValue): string {
  if (typeof value !== 'string') throw new FileError('EINVAL');
  if (value.length > TEXT_BYTES_MAX) throw new FileError('ENAMETOOLONG');
  return Buffer.from(value, 'latin1').toString();
}

function integer(value: JsValue): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value)) throw new FileError('EINVAL');
  return value;
}

export function natural(value: JsValue): number {
  if (integer(value) < 0) throw new FileError('EINVAL');
  return integer(value);
}

export function position(value: JsValue): number | undefined {
  return value === null ? undefined : natural(value);
}

function bytes(value: JsValue): Uint8Array {
  if (!(value instanceof Uint8Array)) throw new FileError('EINVAL');
  return value;
}
