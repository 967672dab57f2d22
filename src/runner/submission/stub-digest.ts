import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { orNothing } from './or-nothing.ts';

const STUB_BYTES_MAX = 100_000;

/** Comments and formatting do not count. Empty for a file that cannot be a stub. */
export function stubDigest(path: string): string {
  const code = codeIn(path);
  return code === undefined ? '' : digestOfCode(code);
}

/** The same for the text of a file. */
export function digestOfCode(text: string): string {
  return createHash('sha256')
    .update(text.replaceAll(/\/\/.*|[\s;,'"]/g, ''))
    .digest('hex');
}

/** A file without its line comments; undefined if it cannot be read, or is too large for a stub. */
export function codeIn(path: string): string | undefined {
  const stats = orNothing(() => statSync(path));
  if (!stats?.isFile() || stats.size >= STUB_BYTES_MAX) return undefined;
  return orNothing(() => readFileSync(path, 'utf8').replaceAll(/\/\/.*/g, ''));
}
