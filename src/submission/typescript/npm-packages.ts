import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import satisfies from 'semver/functions/satisfies.js';
import validRange from 'semver/ranges/valid.js';
import { foldersAbove } from './folders-above.ts';
import { asSettings, readSettings } from './read-settings.ts';

/** Packages that no submission may look into: this tool, and the solutions of its labs. */
export const OUR_PACKAGES = ['labs-6824', 'labs-reference'];

export function isInPackage(path: string): boolean {
  return path.split(sep).includes('node_modules');
}

/** Package → its range of versions, from the package.json in a folder. */
function dependenciesIn(folder: string): Map<string, string> {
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

/** `@scope/name/inner.js` → `@scope/name`. */
export function packageOf(path: string): string {
  return path.split('/', path.startsWith('@') ? 2 : 1).join('/');
}

/**
 * The name under which a course has a package in a version that the student accepts; undefined if it has none. Another version
 * could fail correct code. A course offers a second version under an alias of npm.
 *
 * @param declared the student's entry in package.json.
 */
export function offeredAs(name: string, declared: string | undefined, packages: string): string | undefined {
  const [, real = name, range = '*'] = /^(?:npm:(@?[^@]+)@?)?(.*)$/.exec(declared ?? '') ?? [];
  // The student's text is only compared, so that it cannot lead to another folder.
  return [name, ...readdirSync(join(packages, 'node_modules')).sort()].find((each) => {
    const manifest = readSettings(join(packages, 'node_modules', each, 'package.json'));
    if (manifest === undefined || (each !== real && manifest.name !== real)) return false;
    return satisfies(`${manifest.version}`, validRange(range) ?? '*', { includePrerelease: true });
  });
}
