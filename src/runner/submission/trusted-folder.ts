import { existsSync } from 'node:fs';
import { homedir } from 'node:os';

let isFolderTrusted = true;

/**
 * For commands that may run in somebody else's code. A version manager reads files such as `.tool-versions` in the
 * working directory, and these can name any program as the compiler. From now on it is asked in the home directory.
 */
export function distrustWorkingDirectory(): void {
  isFolderTrusted = false;
}

/** The folder in which a compiler's command is asked where it is installed. */
export function folderToFindTools(): string {
  return [...(isFolderTrusted ? ['.'] : []), homedir()].find(existsSync) ?? '/';
}
