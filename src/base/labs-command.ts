import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { orElse } from './or-else.ts';
import { packagePath } from './package-path.ts';
import { shellWord } from './shell-word.ts';

const SHIM_BYTES_MAX = 100_000;

/**
 * The words that start this very `labs` in a folder. They are `npx labs` only where npm has it installed: anywhere else
 * npx would download an unrelated package of that name.
 */
export function labsCommand(folder: string): string {
  // npm adds the folders named .bin for as long as its command runs. The user's shell does not search them.
  const searched = (process.env.PATH ?? '').split(delimiter).filter((path) => basename(path) !== '.bin');
  const first = searched.find((path) => existsSync(join(path, 'labs')));
  if (first !== undefined && (startsThisProgram(join(first, 'labs')) || isInstalledIn(first))) return 'labs';
  if (resolve(folder) === packagePath()) return 'npx labs';
  for (let above = resolve(folder); above !== dirname(above); above = dirname(above)) {
    if (isInstalledIn(above)) return 'npx labs';
  }
  return `node ${shellWord(packagePath('bin', 'labs.js'))}`;
}

/** True for a link to this program, and for a shim: a script that names it, as those of pnpm and yarn do. */
function startsThisProgram(path: string): boolean {
  if (isThisProgram(path)) return true;
  // It may be a folder, or a program that may only be executed.
  const script = orElse(() => (statSync(path).size <= SHIM_BYTES_MAX ? readFileSync(path, 'utf8') : ''), '');
  // A path may be in quotes or not, and may begin with an expression for the shim's own folder.
  return [...script.split(/["']/), ...script.split(/\s/)]
    .filter((word) => word.endsWith('labs.js'))
    .map((word) => word.replace(/^(\$\{?HOME\b\}?|~)/, () => homedir()))
    .some((word) => isThisProgram(word.replace(/^(\$\{?\w+\}?|\))/, () => dirname(realpathSync(path)))));
}

/** True for a project that depends on this `labs`, and for npm's global folder on Windows. */
function isInstalledIn(folder: string): boolean {
  return isThisProgram(join(folder, 'node_modules', 'labs-6824', 'bin', 'labs.js'));
}

function isThisProgram(path: string): boolean {
  return existsSync(path) && realpathSync(path) === realpathSync(packagePath('bin', 'labs.js'));
}
