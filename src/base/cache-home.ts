import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

/**
 * `$XDG_CACHE_HOME/labs`, by default `~/.cache/labs`. It is absolute, since the go command runs in another directory.
 *
 * @throws for a user who has no home.
 */
export function cacheHome(): string {
  return resolve(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'labs');
}
