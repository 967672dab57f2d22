import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ArchiveEntry } from '../archive/archive-entry.ts';

/** The files that a `GitStore` reads. Settings and hooks are not among them. */
const OF_STORE = /(^|\/)\.git($|\/(modules\/.+\/)?(HEAD$|packed-refs$|refs\/heads\/|reftable\/|objects\/(pack|..)\/))/;
/** Reading a submission may take only a few seconds. */
const KEPT_MAX = { files: 3_000, bytes: 100_000_000 } as const;

/**
 * Returns a function that writes the entries of an archive's `.git` folders below `root`. Their paths must have been checked.
 * An entry that is damaged or beyond the limits is left out, which can cost the proof of a time, but never the code.
 */
export function keepGitFiles(root: string): (path: string, entry: ArchiveEntry) => Promise<void> {
  let files = 0;
  let bytes = 0;
  return async (path, { kind, sizeBytes, content }) => {
    if (kind !== 'file' || !OF_STORE.test(path) || /(^|\/)(node_modules|__MACOSX)\//.test(path)) return;
    if (files === KEPT_MAX.files || bytes + sizeBytes > KEPT_MAX.bytes) return;
    files++;
    bytes += sizeBytes;
    try {
      const chunks: Uint8Array[] = [];
      for await (const chunk of content()) chunks.push(chunk);
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), Buffer.concat(chunks), { flag: 'wx' });
    } catch {
      // See above.
    }
  };
}
