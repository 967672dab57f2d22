import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import satisfies from 'semver/functions/satisfies.js';
import validRange from 'semver/ranges/valid.js';
import { foldersAbove } from './folders-above.ts';
import { asSettings, readSettings, type Settings } from './read-settings.ts';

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

/** `@scope/name/inner.js` → `@scope/name`. */
export function packageOf(path: string): string {
  return path.split('/', path.startsWith('@') ? 2 : 1).join('/');
}

/** Answers the questions of one build about packages, and reads each package.json only once. */
export class PackageLookup {
  readonly #top: string;
  readonly #packages: string | undefined;
  readonly #dependencies = new Map<string, Map<string, string>>();
  #offered: Map<string, Settings | undefined> | undefined;

  /**
   * @param top the folder of everything that was handed in.
   * @param packages the folder whose node_modules has the packages that a course offers.
   */
  constructor(top: string, packages: string | undefined) {
    this.#top = top;
    this.#packages = packages;
  }

  /** The versions of a package that a file's project asks for; undefined if no package.json above the file names it. */
  declaredRange(name: string, file: string): string | undefined {
    return foldersAbove(file)
      .filter((folder) => (folder + sep).startsWith(this.#top + sep) || isInPackage(folder))
      .map((folder) => this.#dependenciesIn(folder).get(name))
      .find((range) => range !== undefined);
  }

  /**
   * The name under which the course has a package in a version that the student accepts; undefined if it has none. Another version
   * could fail correct code. A course offers a second version under an alias of npm.
   *
   * @param declared the student's entry in package.json.
   */
  offeredAs(name: string, declared: string | undefined): string | undefined {
    if (this.#packages === undefined) return undefined;
    this.#offered ??= manifestsIn(join(this.#packages, 'node_modules'));
    const offered = this.#offered;
    const [, real = name, range = '*'] = /^(?:npm:(@?[^@]+)@?)?(.*)$/.exec(declared ?? '') ?? [];
    // The student's text is only compared, so that it cannot lead to another folder.
    return [name, ...offered.keys()].find((each) => {
      const manifest = offered.get(each);
      if (manifest === undefined || (each !== real && manifest.name !== real)) return false;
      return satisfies(`${manifest.version}`, validRange(range) ?? '*', { includePrerelease: true });
    });
  }

  #dependenciesIn(folder: string): Map<string, string> {
    const dependencies = this.#dependencies.get(folder) ?? dependenciesIn(folder);
    this.#dependencies.set(folder, dependencies);
    return dependencies;
  }
}

/** The package.json of each package in a node_modules, in the order of their names. */
function manifestsIn(folder: string): Map<string, Settings | undefined> {
  const names = readdirSync(folder).flatMap((name) =>
    name.startsWith('@') ? readdirSync(join(folder, name)).map((inner) => `${name}/${inner}`) : name,
  );
  return new Map(names.sort().map((name) => [name, readSettings(join(folder, name, 'package.json'))]));
}
