import { accessSync, constants, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { folderWith, localModules, moduleName } from '../../glomers/go-module.ts';
import type { HandOut } from '../hand-out.ts';
import { goFiles } from '../overlay.ts';
import { packageWord } from './package-word.ts';

/** A folder of Go files, in a module or in a tree from before modules. */
export interface GoPackage {
  /** Absolute. */
  folder: string;
  /** The folder from which its imports count. */
  root: string;
  /** As `go test` prints it: `6.5840/raft1`. */
  importPath: string;
  hasTests: boolean;
}

/** Packages with tests that an error names. */
const SUGGESTED_MAX = 8;
/** Levels of folders in which tests are looked for: `src/github.com/course/raft` has four. */
const DEPTH_MAX = 4;

/**
 * The packages that the arguments of `go test` mean: folders, import paths, and either with `/...`.
 *
 * @throws LabsError for an argument that names no Go files.
 */
export function findPackages(patterns: readonly string[], cwd: string = process.cwd()): GoPackage[] {
  const folders = patterns.flatMap((pattern) => {
    const top = folderCalled(pattern.replace(/(^|[\\/])\.\.\.$/, ''), cwd);
    const found = (pattern.endsWith('...') ? [...foldersBelow(top)] : [top]).filter((each) => goFiles(each).length > 0);
    if (found.length > 0) return found;
    throw new LabsError('no-go-files', `there are no Go files in ${top}`, { hint: suggestPackages(top) });
  });
  return [...new Set(folders)].map((folder) => {
    const root = rootOf(folder);
    const way = relative(root, folder).replaceAll(sep, '/');
    return { folder, root, importPath: posix.join(moduleName(root) ?? '', way), hasTests: hasTests(folder) };
  });
}

function folderCalled(name: string, cwd: string): string {
  const root = rootOf(cwd);
  const module = `${moduleName(root)}/`;
  const candidates = [
    resolve(cwd, name),
    resolve(root, `${name}/`.startsWith(module) ? name.slice(module.length) : name),
  ];
  const folder = candidates.find((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory());
  if (folder !== undefined) return realpathSync(folder);
  throw new LabsError('no-go-package', `expected the folder or import path of a package, but got '${name}'`, {
    hint: `${suggestPackages(cwd)}; choose tests with -run`,
  });
}

function suggestPackages(top: string): string {
  if (hasTests(top)) return 'without an argument, the tests of this folder run';
  const names = testedFolders(top).slice(0, SUGGESTED_MAX).map(packageWord);
  return names.length === 0 ? 'change to a folder with files named *_test.go' : `these have tests: ${names.join(' ')}`;
}

/** The packages with tests in a folder, and not far below it. */
export function testedFolders(top: string): string[] {
  return [...foldersBelow(top, DEPTH_MAX)].filter(hasTests);
}

function hasTests(folder: string): boolean {
  return goFiles(folder).some((file) => file.endsWith('_test.go'));
}

function isReadable(folder: string): boolean {
  try {
    accessSync(folder, constants.R_OK);
    return statSync(folder).isDirectory();
  } catch {
    return false;
  }
}

/** A folder and those below it that Go looks into. */
function* foldersBelow(folder: string, depth: number = Number.POSITIVE_INFINITY): Generator<string> {
  if (!isReadable(folder)) return;
  yield folder;
  if (depth === 0) return;
  const names = readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? entry.name : [],
  );
  for (const name of names.sort()) {
    if (!/^([._]|(testdata|vendor|node_modules)$)/.test(name)) yield* foldersBelow(join(folder, name), depth - 1);
  }
}

/** The folder with `go.mod`. Without one it is the `src` of a GOPATH, or else the folder with the package's neighbours. */
function rootOf(folder: string): string {
  const module = folderWith('go.mod', folder, undefined);
  if (module !== undefined) return module;
  for (let at = folder; at !== dirname(at); at = dirname(at)) if (basename(at) === 'src') return at;
  const hasNeighbours = goFiles(folder).some((file) => readFileSync(join(folder, file), 'utf8').includes('"../'));
  return hasNeighbours ? dirname(folder) : folder;
}

/**
 * A package's tests or a program, in the form in which the compiler takes hand-outs.
 *
 * @param main a folder, or the one file of a program.
 */
export function asHandOut(root: string, main: string, goTest: 'tests' | 'program'): HandOut {
  const modules = existsSync(join(root, 'go.mod')) ? localModules(root, undefined) : {};
  const standalone = { main: relative(root, main) || '.', otherMains: [], localModules: modules, goTest };
  return { root, moduleFolder: root, raft: 'raft', controller: 'shardctrler', standalone };
}
