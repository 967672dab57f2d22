import { createReadStream } from 'node:fs';
import { createGunzip } from 'node:zlib';
import { entries, type ReadEntry } from 'tar';
import { type ArchiveEntry, type ArchiveLabel, type ArchiveReader, TooLarge } from './archive-entry.ts';

const BLOCK_BYTES = 512;
/** Headers, long names and padding of one entry need no more than this. */
const OVERHEAD_BYTES = 8 * BLOCK_BYTES;
const GZIP = [0x1f, 0x8b] as const;
const KINDS: Partial<Record<ReadEntry['type'], ArchiveEntry['kind']>> = {
  File: 'file',
  OldFile: 'file',
  ContiguousFile: 'file',
  Directory: 'folder',
  SymbolicLink: 'link',
  Link: 'link',
};

/** A tar archive, compressed by gzip or not. */
export const readTar: ArchiveReader = async (path, receive, { totalBytes, files }) => {
  const chunks = atMost(totalBytes + (files + 1) * OVERHEAD_BYTES, await unpacked(path));
  // The parser would close the file at the end of the archive, but gzip's checksum comes later.
  const input = { [Symbol.asyncIterator]: () => ({ next: () => chunks.next() }) };
  let label: ArchiveLabel | undefined;
  try {
    for await (const entry of entries(input, { strict: true })) {
      label ??= { comment: entry.globalExtended?.comment ?? '', timeMs: entry.mtime?.getTime() };
      await receive(asEntry(entry));
    }
    while (!(await chunks.next()).done);
  } finally {
    await chunks.return(undefined);
  }
  return label ?? { comment: '', timeMs: undefined };
};

async function* atMost(bytesMax: number, chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let seenBytes = 0;
  for await (const chunk of chunks) {
    seenBytes += chunk.length;
    if (seenBytes > bytesMax) throw new TooLarge('it exceeds the size limit when unpacked');
    yield chunk;
  }
}

async function unpacked(path: string): Promise<AsyncIterable<Buffer>> {
  const [first, second] = await firstBytes(path);
  const file = createReadStream(path);
  if (first !== GZIP[0] || second !== GZIP[1]) return file;
  const gunzip = createGunzip();
  file.on('error', (error) => gunzip.destroy(error));
  return file.pipe(gunzip);
}

async function firstBytes(path: string): Promise<Buffer> {
  for await (const chunk of createReadStream(path, { end: 1 })) return chunk as Buffer;
  return Buffer.alloc(0);
}

function asEntry(entry: ReadEntry): ArchiveEntry {
  const sameAs = entry.type === 'Link' ? entry.linkpath : undefined;
  return {
    name: entry.path,
    kind: KINDS[entry.type] ?? 'device',
    sameAs,
    sizeBytes: entry.size,
    content: () => entry.body,
  };
}
