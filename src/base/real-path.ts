import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';

/** An absolute path without links, in the letter case of the disk. A path to nothing is only made absolute. */
export function realPath(path: string): string {
  // Plain `realpathSync` keeps the letter case that was typed.
  return existsSync(path) ? realpathSync.native(path) : resolve(path);
}
