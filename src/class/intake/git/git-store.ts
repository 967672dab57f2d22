import { createHash } from 'node:crypto';
import { closeSync, existsSync, lstatSync, openSync, readdirSync, readlinkSync, readSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { inflateSync } from 'node:zlib';
import { realPath } from '../../../base/paths.ts';
import { readReftable } from './read-reftable.ts';

const LINKS_MAX = 5;
const OBJECT_FOLDERS_MAX = 100;
const OBJECT_BYTES_MAX = 4_000_000;
/** Git makes chains of 50 deltas by default. */
const DELTAS_MAX = 1_000;
/** Reading a submission may take only a few seconds, however large its repository is. */
const READS_MAX = 20_000;
/** Version 2 of a pack's index begins with eight bytes, and a count for each first byte of a hash. */
const INDEX = { counts: 8, hashes: 8 + 256 * 4 } as const;
const DELTA = { byOffset: 6, byHash: 7 } as const;

type ObjectType = 'commit' | 'tree' | 'blob';

/** The name of an object in a repository whose hashes have so many digits. */
export function hashOf(type: ObjectType, content: Buffer, digits: number): string {
  return createHash(digits === 40 ? 'sha1' : 'sha256')
    .update(`${type} ${content.length}\0`)
    .update(content)
    .digest('hex');
}

export class ForeignRepository extends Error {
  override name = 'ForeignRepository';
}

/**
 * The references and objects of a clone.
 * Git itself is never started, because a repository's config can make it run any program.
 * All methods throw for data that is absent or damaged, and at a limit.
 *
 * @see gitformat-pack(5)
 */
export class GitStore {
  /** The clone's own folder of Git, and the one that it shares with other worktrees. */
  readonly #folders: readonly string[];
  readonly #objectFolders = new Set<string>();
  readonly #onAbsent: ((repository: string) => void) | undefined;
  #reads = 0;

  /**
   * @param git the clone's `.git`. In a worktree or a submodule, it is a file that names the folder.
   * @param onAbsent hears of each repository that the clone refers to, and that is out of reach.
   */
  constructor(git: string, onAbsent?: (repository: string) => void) {
    this.#onAbsent = onAbsent;
    this.#folders = this.include(git);
    if (!this.#isOwn(git)) {
      const isDamaged = this.#folders.every((folder) => folder === git);
      throw isDamaged
        ? new Error(`${git} is no folder`)
        : new ForeignRepository(`${git} leads to a repository that does not lead back`);
    }
  }

  /**
   * Anybody can point to another clone's repository, and so to its `HEAD`. That of a worktree or a submodule names its folder, which
   * may have been moved since. Borrowed objects need no such check, because their hashes prove them.
   */
  #isOwn(git: string): boolean {
    const [own = git, common] = this.#folders;
    if (own === git) return common === undefined && lstatSync(git).isDirectory();
    const worktree = /^\s*worktree = "?(.+?)"?\r?$/m.exec(this.#text(join(own, 'config')) ?? '')?.[1];
    const back = this.#text(join(own, 'gitdir'))?.trim() ?? (worktree && join(worktree, '.git'));
    if (!existsSync(own) || (common !== undefined && own !== join(common, 'worktrees', basename(own)))) return false;
    if (back === undefined) return basename(own) !== '.git';
    return realPath(resolve(own, back)) === realPath(git) || !existsSync(resolve(own, back));
  }

  /** Adds the objects of a clone, such as a submodule, and returns its folders of Git. */
  include(git: string): string[] {
    const isLink = lstatSync(git, { throwIfNoEntry: false })?.isSymbolicLink();
    const named = isLink ? readlinkSync(git) : /^gitdir: (.+)/.exec(this.#text(git) ?? '')?.[1];
    const own = named === undefined ? git : resolve(dirname(git), named);
    if (named !== undefined && !existsSync(own)) this.#onAbsent?.(own.replace(/\/worktrees\/[^/]+$/, ''));
    const common = resolve(own, this.#text(join(own, 'commondir'))?.trim() ?? '.');
    const folders = new Set([join(common, 'objects')]);
    for (const folder of folders) {
      if (!existsSync(folder)) {
        if (folder !== join(own, 'objects')) this.#onAbsent?.(dirname(folder));
        continue;
      }
      if (this.#objectFolders.add(folder).size > OBJECT_FOLDERS_MAX) throw new Error('the clone has too many parts');
      // A clone that was made with `--shared` or `--reference` borrows objects.
      const borrowed = this.#text(join(folder, 'info/alternates'))?.match(/^[^#\r\n].*/gm) ?? [];
      for (const other of borrowed.slice(0, LINKS_MAX)) folders.add(resolve(folder, other));
    }
    return [...new Set([own, common])];
  }

  /** The text at which the references from `HEAD` end. It is a hash, unless they are damaged. */
  head(): string {
    let text = this.#ref('HEAD');
    for (let links = 0; links < LINKS_MAX; links++) {
      const name = /^ref: *(refs\/\S+)$/.exec(text)?.[1];
      if (name === undefined || name.includes('..')) break;
      text = this.#ref(name);
    }
    return text;
  }

  /** The content of an object, without its header. Its hash is checked, because anybody can put other content under a name. */
  object(hash: string, type: ObjectType): Buffer {
    if (!/^([\da-f]{40}|[\da-f]{64})$/.test(hash)) throw new Error('the name of an object is no hash');
    const content = this.#stored(hash, 0);
    if (hashOf(type, content, hash.length) !== hash) throw new Error(`the object ${hash} has other content`);
    return content;
  }

  #ref(name: string): string {
    for (const folder of this.#folders) {
      const tables = this.#text(join(folder, 'reftable/tables.list'))?.match(/^[\w.-]+/gm) ?? [];
      for (const table of tables.toReversed()) {
        const text = readReftable(this.#read(join(folder, 'reftable', table), 0, OBJECT_BYTES_MAX)).get(name);
        if (text !== undefined) return text;
      }
      if (tables.length > 0) continue;
      const text =
        this.#text(join(folder, name)) ??
        this.#text(join(folder, 'packed-refs'))
          ?.split(/\r?\n/)
          .map((line) => line.split(' '))
          .find(([, each]) => each === name)?.[0];
      if (text !== undefined) return text.trim();
    }
    return '';
  }

  #text(path: string): string | undefined {
    return this.#has(path) ? this.#read(path, 0, OBJECT_BYTES_MAX).toString() : undefined;
  }

  #stored(hash: string, deltas: number): Buffer {
    const key = Buffer.from(hash, 'hex');
    for (const folder of this.#objectFolders) {
      const loose = join(folder, hash.slice(0, 2), hash.slice(2));
      if (this.#has(loose)) {
        const all = this.#inflate(loose, 0, OBJECT_BYTES_MAX);
        return all.subarray(all.indexOf(0) + 1);
      }
      const packs = join(folder, 'pack');
      for (const name of existsSync(packs) ? readdirSync(packs).filter((each) => each.endsWith('.idx')) : []) {
        const offset = this.#offsetOf(key, join(packs, name));
        if (offset !== undefined)
          return this.#packed(join(packs, name.replace(/idx$/, 'pack')), offset, { deltas, hashBytes: key.length });
      }
    }
    throw new Error(`the object ${hash} is absent`);
  }

  #offsetOf(key: Buffer, index: string): number | undefined {
    const numberAt = (position: number): number => this.#read(index, position, 4).readUInt32BE();
    const countUpTo = (byte: number): number => (byte < 0 ? 0 : numberAt(INDEX.counts + 4 * byte));
    const count = countUpTo(255);
    let low = countUpTo(key.readUInt8() - 1);
    let high = countUpTo(key.readUInt8());
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      const order = key.compare(this.#read(index, INDEX.hashes + middle * key.length, key.length));
      // A checksum for each object lies between the hashes and the offsets.
      if (order === 0) return numberAt(INDEX.hashes + count * (key.length + 4) + 4 * middle);
      if (order < 0) high = middle;
      else low = middle + 1;
    }
    return undefined;
  }

  #packed(pack: string, offset: number, { deltas, hashBytes }: { deltas: number; hashBytes: number }): Buffer {
    if (deltas > DELTAS_MAX) throw new Error(`an object needs more than ${DELTAS_MAX} deltas`);
    const header = this.#read(pack, offset, 64);
    let at = 0;
    let byte = header.readUInt8(at++);
    const type = (byte >> 4) & 7;
    let size = byte & 15;
    for (let unit = 16; byte & 128; unit *= 128) {
      byte = header.readUInt8(at++);
      size += (byte & 127) * unit;
    }
    let base: Buffer | undefined;
    if (type === DELTA.byHash) {
      base = this.#stored(header.toString('hex', at, at + hashBytes), deltas + 1);
      at += hashBytes;
    } else if (type === DELTA.byOffset) {
      let distance = -1;
      do {
        byte = header.readUInt8(at++);
        distance = (distance + 1) * 128 + (byte & 127);
      } while (byte & 128);
      base = this.#packed(pack, offset - distance, { deltas: deltas + 1, hashBytes });
    }
    // Data that cannot be compressed grows a little.
    const content = this.#inflate(pack, offset + at, Math.min(2 * size + 64, OBJECT_BYTES_MAX));
    return base === undefined ? content : withDelta(base, content);
  }

  #inflate(path: string, position: number, bytes: number): Buffer {
    return inflateSync(this.#read(path, position, bytes), { maxOutputLength: OBJECT_BYTES_MAX });
  }

  /** False for a link or a pipe, too. */
  #has(path: string): boolean {
    return existsSync(path) && lstatSync(path).isFile();
  }

  #read(path: string, position: number, bytes: number): Buffer {
    if (++this.#reads > READS_MAX) throw new Error(`the repository needs more than ${READS_MAX} reads`);
    const stats = lstatSync(path);
    if (!stats.isFile()) throw new Error(`${path} is not a file`);
    const buffer = Buffer.alloc(Math.min(bytes, stats.size));
    const file = openSync(path, 'r');
    try {
      return buffer.subarray(0, readSync(file, buffer, 0, buffer.length, position));
    } finally {
      closeSync(file);
    }
  }
}

/** A delta has two sizes, and then instructions that either copy a range of the base or insert their own bytes. */
function withDelta(base: Buffer, delta: Buffer): Buffer {
  let at = 0;
  for (let sizes = 0; sizes < 2;) if (delta.readUInt8(at++) < 128) sizes++;
  const numberOf = (presentBytes: number): number =>
    [0, 1, 2, 3].reduce((sum, i) => sum + (presentBytes & (1 << i) ? delta.readUInt8(at++) * (1 << (8 * i)) : 0), 0);
  const pieces: Buffer[] = [];
  let bytes = 0;
  while (at < delta.length) {
    const instruction = delta.readUInt8(at++);
    const isCopy = instruction >= 128;
    const start = isCopy ? numberOf(instruction & 15) : at;
    const length = isCopy ? numberOf((instruction >> 4) & 7) || 0x10000 : instruction;
    if (!isCopy) at += length;
    bytes += length;
    if (bytes > OBJECT_BYTES_MAX) throw new Error(`an object has more than ${OBJECT_BYTES_MAX} bytes`);
    pieces.push((isCopy ? base : delta).subarray(start, start + length));
  }
  return Buffer.concat(pieces);
}
