import { accessSync, constants, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { temporaryFolder } from '../base/temporary-folder.ts';

/** For nobody else: a bundle is somebody's homework. */
export const OWN = 0o600;

/**
 * Opens the folder in which bundles are kept between runs: `$XDG_CACHE_HOME/labs`, by default `~/.cache/labs`. The
 * folder is created if it does not exist.
 *
 * @throws when the folder cannot be written.
 */
export function openCache(): string {
  // The go command gets paths in it, and runs in another directory.
  const folder = resolve(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'labs');
  mkdirSync(folder, { recursive: true });
  accessSync(folder, constants.W_OK);
  return folder;
}

let substitute: string | undefined;

/** The cache; or, where that cannot be written (a container without a home), a folder for as long as this process runs. */
export function writableFolder(): string {
  if (substitute !== undefined) return substitute;
  try {
    return openCache();
  } catch {
    substitute = temporaryFolder('labs-bundles-');
    return substitute;
  }
}
