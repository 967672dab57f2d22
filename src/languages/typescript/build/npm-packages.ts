import { readdirSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import satisfies from 'semver/functions/satisfies.js';
import validRange from 'semver/ranges/valid.js';
import { foldersAbove } from '../../../base/folders-above.ts';
import { isInPackage } from '../../../base/paths.ts';
import { remembered } from '../../../base/remembered.ts';
import { asSettings, readSettings, type Settings } from '../../../runner/config/read-settings.ts';
import { folderTree } from '../../../runner/submission/folder-tree.ts';

/** Packages that no submission may look into: this tool, and the solutions of its labs. */
export const OUR_PACKAGES = ['labs-6824', 'labs-reference'];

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
  readonly #dependenciesIn = remembered(dependenciesIn);
  #offered: Map<string, Settings | undefined> | undefined;
  #own: Map<unknown, string> | undefined;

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
    const offered = this.#manifests();
    const [, real = name, range = '*'] = /^(?:npm:(@?[^@]+)@?)?(.*)$/.exec(declared ?? '') ?? [];
    // The student's text is only compared, so that it cannot lead to another folder.
    return [name, ...offered.keys()].find((each) => {
      const manifest = offered.get(each);
      if (manifest === undefined || (each !== real && manifest.name !== real)) return false;
      return satisfies(`${manifest.version}`, validRange(range) ?? '*', { includePrerelease: true });
    });
  }

  /** The versions in which the course has a package, as in `ms 2.1.2`. */
  offeredVersions(name: string): string[] {
    return [...this.#manifests().values()].flatMap((each) => (each?.name === name ? `${name} ${each.version}` : []));
  }

  /**
   * The folder of a package that is part of the submission, such as an npm workspace. At home, a link in node_modules leads
   * there, but nobody hands that in.
   */
  ownFolder(name: string, declared = '*'): string | undefined {
    this.#own ??= new Map(
      folderTree(this.#top)
        .files.filter((path) => basename(path) === 'package.json' && dirname(path) !== this.#top)
        .sort()
        .map((path) => [readSettings(path)?.name, dirname(path)]),
    );
    const folder = this.#own.get(name);
    if (folder === undefined || /^(\*$|workspace:|file:|link:)/.test(declared)) return folder;
    return satisfies(`${readSettings(join(folder, 'package.json'))?.version}`, declared) ? folder : undefined;
  }

  #manifests(): Map<string, Settings | undefined> {
    this.#offered ??= this.#packages === undefined ? new Map() : manifestsIn(join(this.#packages, 'node_modules'));
    return this.#offered;
  }
}

/** The package.json of each package in a node_modules, in the order of their names. */
function manifestsIn(folder: string): Map<string, Settings | undefined> {
  const names = readdirSync(folder).flatMap((name) =>
    name.startsWith('@') ? readdirSync(join(folder, name)).map((inner) => `${name}/${inner}`) : name,
  );
  return new Map(names.sort().map((name) => [name, readSettings(join(folder, name, 'package.json'))]));
}
