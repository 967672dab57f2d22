import { createHash } from 'node:crypto';
import {
  type BigIntStats,
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readlinkSync,
  readSync,
  statSync,
} from 'node:fs';
import { sep } from 'node:path';
import { orElse } from '../../base/or-else.ts';

/** Beyond these limits, the fingerprint would take about as long as the reading that it saves. */
const ENTRIES_MAX = 10_000;
const BYTES_MAX = 100_000_000n;
const SEPARATOR = Buffer.from(sep);

/** Everything that lay at and below some paths at one moment. */
export interface Fingerprint {
  /** Of all names, permissions, contents and targets of links. Neither times nor the paths of the tops count. */
  digest: string;
  /** False if anything has changed since, even if the change has been undone. */
  isCurrent(): boolean;
}

interface Entry {
  path: Buffer;
  /** The part of the path below its top. */
  name: Buffer;
  stats: BigIntStats;
}

/**
 * The fingerprint of what a student has handed in. This runs outside the sandbox, so it interprets no byte, opens only ordinary files, and follows no
 * link below the tops. It leaves out nothing, because a `.git` file can lead the reader into any folder.
 *
 * @returns undefined if there is too much, or something cannot be read.
 */
export function fingerprintOf(tops: readonly string[]): Fingerprint | undefined {
  return orElse(() => {
    const entries = entriesAt(tops);
    const hash = createHash('sha256');
    for (const entry of entries) {
      const { mode, uid, gid } = entry.stats;
      const content = contentOf(entry);
      hash.update(`${mode} ${uid} ${gid} ${entry.name.length} ${content.length} `).update(entry.name).update(content);
    }
    const stamp = stampOf(entries);
    return { digest: hash.digest('hex'), isCurrent: () => orElse(() => stampOf(entriesAt(tops)) === stamp, false) };
  }, undefined);
}

/** Names are bytes, because two that are not UTF-8 may have the same text. @throws at a limit. */
function entriesAt(tops: readonly string[]): Entry[] {
  const entries: Entry[] = tops.map((top, place) => ({
    path: Buffer.from(top),
    name: Buffer.from(String(place)),
    stats: statSync(top, { bigint: true }),
  }));
  let bytes = 0n;
  for (const { path, name, stats } of entries) {
    const names = stats.isDirectory() ? readdirSync(path, 'buffer') : [];
    bytes += stats.size;
    if (bytes > BYTES_MAX || entries.length + names.length > ENTRIES_MAX) throw new Error('the upload is too large');
    for (const own of names.sort(Buffer.compare)) {
      const inside = Buffer.concat([path, SEPARATOR, own]);
      entries.push({
        path: inside,
        name: Buffer.concat([name, SEPARATOR, own]),
        stats: lstatSync(inside, { bigint: true }),
      });
    }
  }
  return entries;
}

function contentOf({ path, stats }: Entry): Buffer {
  if (stats.isSymbolicLink()) return readlinkSync(path, 'buffer');
  if (!stats.isFile()) return Buffer.alloc(0);
  // A pipe may have taken the file's place, and opening it would never end.
  const file = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    const content = Buffer.allocUnsafe(Number(stats.size));
    const isSame = fstatSync(file, { bigint: true }).ino === stats.ino;
    if (!isSame || readSync(file, content) !== content.length) throw new Error('a file has changed');
    return content;
  } finally {
    closeSync(file);
  }
}

/** Nobody can set the change time back. That of a folder changes with its names. */
function stampOf(entries: readonly Entry[]): string {
  return entries.map(({ stats }) => `${stats.ino} ${stats.size} ${stats.ctimeNs}`).join();
}
