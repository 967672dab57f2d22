import { join, sep } from 'node:path';
import { foldersAbove } from './folders-above.ts';
import { asSettings, readSettings } from './read-settings.ts';

export function isInPackage(path: string): boolean {
  return path.split(sep).includes('node_modules');
}

/** Package → its range of versions, from the package.json in a folder. */
export function dependenciesIn(folder: string): Map<string, string> {
  const manifest = readSettings(join(folder, 'package.json')) ?? {};
  const kinds = ['peerDependencies', 'optionalDependencies', 'dependencies'];
  // Nobody installs the development packages of a package.
  if (!isInPackage(folder)) kinds.unshift('devDependencies');
  const all = kinds.flatMap((kind) => Object.entries(asSettings(manifest[kind])));
  return new Map(all.filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
}

/** The versions of a package that a file's project asks for; undefined if no package.json above the file, up to `top`, names it. */
export function declaredRange(name: string, file: string, top: string): string | undefined {
  const folders = foldersAbove(file).filter((folder) => (folder + sep).startsWith(top + sep) || isInPackage(folder));
  return folders.map((folder) => dependenciesIn(folder).get(name)).find((range) => range !== undefined);
}
