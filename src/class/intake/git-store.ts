import { closeSync, lstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { inflateSync } from 'node:zlib';

const OBJECT_BYTES_MAX = 4_000_000;
/** Git makes chains of 50 deltas by default. */
const DELTAS_MAX = 1_000;
/** Reading a submission may take only a few seconds, however large its repository is. */
const READS_MAX = 20_000;
/** Version 2 of a pack's index begins with eight bytes, and a count for each first byte of a hash. */
const INDEX = { counts: 8, hashes: 8 + 256 * 4 } as const;
const DELTA = { byOffset: 6, byHash: 7 } as const;

/**
 * The files of a `.git` folder. Git itself is never started, because a repository's config can make it run any program.
 * All methods throw for data that is absent or damaged, and at a limit.
 *
 * @see gitformat-pack(5)
 */
export class GitStore {
  readonly #folder: string;
  #reads = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** The text of a file such as `HEAD`; undefined if there is none. */
  text(name: string): string | undefined {
    return this.#has(name) ? this.#read(name, 0, OBJECT_BYTES_MAX).toString() : undefined;
  }

  /** The content of a commit or a tree, without its header. */
  object(hash: string, deltas = 0): Buffer {
    const loose = `objects/${hash.slice(0, 2)}/${hash.slice(2)}`;
    if (this.#has(loose)) {
      const all = this.#inflate(loose, 0, OBJECT_BYTES_MAX);
      return all.subarray(all.indexOf(0) + 1);
    }
    const key = Buffer.from(hash, 'hex');
    for (const name of readdirSync(join(this.#folder, 'objects/pack')).filter((each) => each.endsWith('.idx'))) {
      const offset = this.#offsetOf(key, `objects/pack/${name}`);
      if (offset !== undefined)
        return this.#packed(`objects/pack/${name.replace(/idx$/, 'pack')}`, offset, { deltas, hashBytes: key.length });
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
      base = this.object(header.toString('hex', at, at + hashBytes), deltas + 1);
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

  #inflate(name: string, position: number, bytes: number): Buffer {
    return inflateSync(this.#read(name, position, bytes), { maxOutputLength: OBJECT_BYTES_MAX });
  }

  /** False for a link or a pipe, too. */
  #has(name: string): boolean {
    return lstatSync(join(this.#folder, name), { throwIfNoEntry: false })?.isFile() === true;
  }

  #read(name: string, position: number, bytes: number): Buffer {
    if (++this.#reads > READS_MAX) throw new Error(`the repository needs more than ${READS_MAX} reads`);
    const path = join(this.#folder, name);
    const stats = lstatSync(path);
    if (!stats.isFile()) throw new Error(`${name} is not a file`);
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
  for (let sizes = 0; sizes < 2; ) if (delta.readUInt8(at++) < 128) sizes++;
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
