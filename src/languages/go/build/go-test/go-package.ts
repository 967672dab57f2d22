import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import { LabsError } from '../../../../base/errors.ts';
import { isOutside, realPath, shownPath } from '../../../../base/paths.ts';
import { remembered } from '../../../../base/remembered.ts';
import { shownLine } from '../../../../base/shown-text.ts';
import { orNothing } from '../../../../runner/submission/or-nothing.ts';
import { directivesIn, folderWith, localModules, moduleName } from '../../glomers/go-module.ts';
import { isIn } from '../module-file.ts';
import { NATIVE_TAGS } from '../native/native-build.ts';
import { goFiles } from '../source-files.ts';
import { findToolchain, remembering, userSetting } from '../toolchain.ts';
import { goList, type ListedPackage, type ModuleLister, moduleLister, parsePackages } from './go-list.ts';
import type { MachineName } from './machines.ts';

/** A folder of Go files, in a module or in a tree from before modules. */
export interface GoPackage {
  /** Absolute. */
  folder: string;
  /** The folder from which its imports count. */
  root: string;
  /** As `go test` prints it: `6.5840/raft1`. */
  importPath: string;
  /** The names of the test files that `go test` compiles on this machine, in its order. */
  testFiles: readonly string[];
  /** Present if Go cannot make a package of the folder. */
  error?: string;
  /** Shared by the packages of one command. */
  listModule: ModuleLister;
  modulesOf(root: string): ChosenModules;
}

/** The flags that decide which files a build has. */
export interface Constraints {
  tags: readonly string[];
  isRace: boolean;
  machine?: MachineName;
}

/** Packages with tests that an error names. */
const SUGGESTED_MAX = 8;
/** Levels of folders in which tests are looked for: `src/github.com/course/raft` has four. */
const DEPTH_MAX = 4;
const IGNORED = /^([._]|(testdata|vendor|node_modules)$)/;

/**
 * The packages that the arguments of `go test` mean: folders and import paths, in which `...` matches any text.
 *
 * @param onUnmatched hears of a wildcard that matches nothing, if it is not the only argument.
 * @throws LabsError for any other argument that names no Go files.
 */
export function findPackages(
  patterns: readonly string[],
  constraints: Constraints,
  onUnmatched: (pattern: string) => void,
): GoPackage[] {
  let unmatched = 0;
  const found = patterns.flatMap((pattern) => {
    const [, name = pattern, wildcard] = /^((?:.*?[\\/])??)([^\\/]*\.\.\..*)$/.exec(pattern) ?? [];
    const top = folderCalled(name, process.cwd());
    const roots = wildcard === undefined ? [rootOf(top)].filter(() => goFiles(top).length > 0) : rootsBelow(top);
    const packages = roots.flatMap((root) => {
      const way = relative(root, top).replaceAll(sep, '/');
      const own = way.startsWith('..') ? './...' : `./${posix.join(way, wildcard?.replaceAll(sep, '/') ?? '')}`;
      const listed = goList(root, ['-find', tagsFlag(constraints), own], {}, remembering(findToolchain()));
      return listed.map((each) => packageOf(root, each));
    });
    if (packages.length > 0) return packages;
    if (wildcard !== undefined && ++unmatched < patterns.length) {
      onUnmatched(pattern);
      return [];
    }
    const where = wildcard === undefined || wildcard === '...' ? top : join(top, wildcard);
    throw new LabsError('no-go-files', `there are no Go files in ${where}`, { hint: suggestPackages(top) });
  });
  const listModule = moduleLister();
  const modulesOf = remembered((root: string) => chosenModules(root, tagsFlag(constraints)));
  return [...new Map(found.map((each) => [each.folder, { ...each, listModule, modulesOf }])).values()];
}

export function tagsFlag({ tags, isRace, machine }: Constraints): string {
  return `-tags=${[...tags, ...(isRace ? ['race'] : []), ...(machine === 'native' ? NATIVE_TAGS : [])]}`;
}

export function packageOf(root: string, listed: ListedPackage): Omit<GoPackage, 'listModule' | 'modulesOf'> {
  const { Dir: folder = root, TestGoFiles = [], XTestGoFiles = [], Error: failure } = listed;
  const importPath = posix.join(moduleName(root) ?? '', relative(root, folder).replaceAll(sep, '/'));
  const error = failure && { error: [failure.Pos, failure.Err].filter(Boolean).join(': ') };
  return { folder, root, importPath, testFiles: [...TestGoFiles, ...XTestGoFiles], ...error };
}

/** The modules in which a wildcard looks. From within one it reaches only the others of a workspace, and from outside all. */
function rootsBelow(top: string): string[] {
  const own = folderWith('go.mod', top, undefined);
  const workFile = workFileOf(top);
  if (own !== undefined && workFile === undefined) return [own];
  const roots = new Set(
    foldersBelow(top)
      .filter((folder) => goFiles(folder).length > 0)
      .map(rootOf),
  );
  const used = own === undefined ? roots : new Set([own, ...Object.values(localModules(own, undefined, workFile))]);
  return [...roots].filter((root) => used.has(root));
}

function folderCalled(name: string, cwd: string): string {
  const root = rootOf(cwd);
  const module = `${moduleName(root)}/`;
  const candidates = [
    resolve(cwd, name),
    resolve(root, `${name}/`.startsWith(module) ? name.slice(module.length) : name),
  ];
  const folder = candidates.find((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory());
  if (folder !== undefined) return realpathSync.native(folder);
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
  return foldersBelow(top, DEPTH_MAX).filter(hasTests);
}

function hasTests(folder: string): boolean {
  return goFiles(folder).some((file) => file.endsWith('_test.go'));
}

/** A folder and those below it that Go looks into, as far as they can be read. */
function foldersBelow(folder: string, depth: number = Number.POSITIVE_INFINITY): string[] {
  const entries = orNothing(() => readdirSync(folder, { withFileTypes: true }));
  if (entries === undefined) return [];
  const names = entries.flatMap((entry) =>
    depth > 0 && entry.isDirectory() && !IGNORED.test(entry.name) ? entry.name : [],
  );
  return [folder, ...names.sort().flatMap((name) => foldersBelow(join(folder, name), depth - 1))];
}

/** The folder with `go.mod`. Without one it is the `src` of a GOPATH, or else the folder with the package's neighbours. */
export function rootOf(folder: string): string {
  const module = folderWith('go.mod', folder, undefined);
  if (module !== undefined) return module;
  for (let at = folder; at !== dirname(at); at = dirname(at)) if (basename(at) === 'src') return at;
  const hasNeighbours = goFiles(folder).some((file) => readFileSync(join(folder, file), 'utf8').includes('"../'));
  return hasNeighbours ? dirname(folder) : folder;
}

/** A package's folder as an argument of `go test`, which takes a bare name for an import path. */
export function packageWord(folder: string): string {
  const path = shownPath(folder);
  return path === '.' || isAbsolute(path) ? path : `./${path.replaceAll(sep, '/')}`;
}

/** Where `go test` finds the other modules that a module needs. */
export interface ChosenModules {
  /** Name → folder of those that are in folders of the user. */
  local: Readonly<Record<string, string>>;
  /** True if Go takes nothing from the module's folder `vendor`. */
  ignoresVendor: boolean;
  /** Sentences about the choices that our build does not follow. */
  notes: readonly string[];
}

/** The path of the `go.work` that counts for the user in a folder. */
function workFileOf(folder: string): string | undefined {
  const setting = userSetting('GOWORK', findToolchain().settingsFile);
  if (setting === 'off') return undefined;
  if (setting !== '' && setting !== 'auto') return setting;
  const workspace = folderWith('go.work', folder, undefined);
  return workspace && join(workspace, 'go.work');
}

/** Asks Go, unless there is nothing to choose from. */
function chosenModules(root: string, tagsFlag: string): ChosenModules {
  const nothing = { local: {}, ignoresVendor: false, notes: [] };
  if (!existsSync(join(root, 'go.mod'))) return nothing;
  const workFile = workFileOf(root);
  const replaced = directivesIn(join(root, 'go.mod'), 'replace');
  const vendor = join(root, 'vendor');
  if (workFile === undefined && replaced.length === 0 && !existsSync(vendor)) return nothing;
  // Our go.mod also needs the modules that nothing imports, about which Go's list of packages is silent.
  const local = localModules(root, undefined, workFile ?? '');
  const { packages, complaint } = listImports(root, workFile, tagsFlag);
  if (complaint !== undefined)
    return { ...nothing, local, notes: [`labs chooses the modules itself, because Go says: ${complaint}`] };
  const notes = new Set<string>();
  for (const { ImportPath = '', Dir, Module, Error: failure } of packages) {
    if (Module === undefined || Dir === undefined) {
      const name = Object.keys(local).find((each) => isIn(each, ImportPath));
      if (name !== undefined && failure !== undefined)
        notes.add(`labs takes ${name} from ${local[name]}, but Go says: ${firstLine(failure.Err)}`);
    } else if (Module.Dir === undefined) {
      if (isOutside(vendor, Dir)) notes.add('unlike go test, labs ignores the vendor folder of the workspace');
    } else if (Module.Main || (Module.Replace !== undefined && Module.Replace.Version === undefined)) {
      local[Module.Path] = realPath(Module.Dir);
    } else {
      delete local[Module.Path];
      const { Path, Version } = Module.Replace ?? {};
      if (Path !== undefined && !replaced.some((words) => words.at(-2) === Path && words.at(-1) === Version))
        notes.add(`unlike go test, labs ignores that the workspace replaces ${Module.Path} by ${Path} ${Version}`);
    }
  }
  const ignoresVendor = packages.every(({ Dir }) => Dir !== undefined && isOutside(vendor, Dir));
  return { local, ignoresVendor, notes: [...notes] };
}

/** The packages of other modules that a module and its tests import, directly or not. */
function listImports(
  root: string,
  workFile: string | undefined,
  tagsFlag: string,
): { packages: ListedPackage[]; complaint?: string } {
  const { environment, settingsFile } = findToolchain();
  const env = { ...environment, GOWORK: workFile ?? 'off', CGO_ENABLED: userSetting('CGO_ENABLED', settingsFile) };
  const args = ['list', '-e', '-deps', '-test', '-buildvcs=false', '-json=ImportPath,Dir,Standard,Module,Error'];
  const options = { cwd: root, env, encoding: 'utf8', maxBuffer: Number.POSITIVE_INFINITY } as const;
  const { status, stdout, stderr } = spawnSync('go', [...args, tagsFlag, './...'], options);
  if (status !== 0) return { packages: [], complaint: firstLine(stderr ?? '') };
  const listed = parsePackages(stdout);
  const unmatched = listed.find(({ ImportPath }) => ImportPath === './...')?.Error;
  if (unmatched !== undefined) return { packages: [], complaint: firstLine(unmatched.Err) };
  const own = moduleName(root) ?? '';
  const isOwn = ({ Module, ImportPath = '' }: ListedPackage): boolean =>
    Module === undefined ? isIn(own, ImportPath) : Module.Path === own;
  return { packages: listed.filter((each) => !each.Standard && !isOwn(each)) };
}

function firstLine(text: string): string {
  return shownLine(
    text
      .trim()
      .replace(/^go: /, '')
      .replace(/[:;]?\n.*/s, ''),
    300,
  );
}
