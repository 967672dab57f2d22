import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { writeWhole } from '../../../base/write-whole.ts';
import { OWN } from '../../cache.ts';
import { markUsed } from '../../prune-cache.ts';
import { shortenJumps } from '../rewrite/shorten-jumps.ts';

/**
 * The library of a split module after the rewrite: from the cache, if that has been done before.
 *
 * @param stem the beginning of the cached file's path. It names the version of the rewrite.
 */
export function rewrittenLibrary(library: Uint8Array, stem: string): Uint8Array {
  const path = `${stem}${createHash('sha256').update(library).digest('hex').slice(0, 32)}`;
  markUsed(path);
  if (existsSync(path)) return readFileSync(path);
  const rewritten = shortenJumps(library);
  writeWhole(path, rewritten, OWN);
  return rewritten;
}
