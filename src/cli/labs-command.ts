import { existsSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { packagePath } from '../base/package-path.ts';
import { shellWord } from '../base/shell-word.ts';

/**
 * The words that start this very `labs` in a folder. They are `npx labs` only where npm has it installed: anywhere else
 * npx would download an unrelated package of that name.
 */
export function labsCommand(folder: string): string {
  // npm adds the folders named .bin for as long as its command runs. The user's shell does not search them.
  const searched = (process.env.PATH ?? '').split(delimiter).filter((path) => basename(path) !== '.bin');
  const first = searched.find((path) => existsSync(join(path, 'labs')));
  if (first !== undefined && (isThisProgram(join(first, 'labs')) || isInstalledIn(first))) return 'labs';
  if (resolve(folder) === packagePath()) return 'npx labs';
  for (let above = resolve(folder); above !== dirname(above); above = dirname(above)) {
    if (isInstalledIn(above)) return 'npx labs';
  }
  return `node ${shellWord(packagePath('bin', 'labs.js'))}`;
}

/** True for a project that depends on this `labs`, and for npm's global folder on Windows. */
function isInstalledIn(folder: string): boolean {
  return isThisProgram(join(folder, 'node_modules', 'labs-6824', 'bin', 'labs.js'));
}

function isThisProgram(path: string): boolean {
  return existsSync(path) && realpathSync(path) === realpathSync(packagePath('bin', 'labs.js'));
}
