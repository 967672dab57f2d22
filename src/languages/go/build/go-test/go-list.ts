import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { LabsError } from '../../../../base/errors.ts';
import { isOutside } from '../../../../base/paths.ts';
import { LastAnswer } from '../../../../runner/submission/cache.ts';
import { readSource } from '../../../../runner/submission/glomers/find-programs.ts';
import { moduleName } from '../../glomers/go-module.ts';
import { OLDEST_GO } from '../../release/versions.ts';
import { moduleOutline, watchModule } from '../module-outline.ts';
import { FEW_THREADS, findToolchain, remembering, type Toolchain } from '../toolchain.ts';
import { inWorkFolderSync } from '../work-folder.ts';

/** Every kind of file that Go compiles (`go help list`). */
export const FILE_FIELDS = [
  'GoFiles',
  'CgoFiles',
  'IgnoredGoFiles',
  'IgnoredOtherFiles',
  'CFiles',
  'CXXFiles',
  'MFiles',
  'FFiles',
  'SwigFiles',
  'SwigCXXFiles',
  'SysoFiles',
  'HFiles',
  'SFiles',
  'EmbedFiles',
] as const;

type FileField = (typeof FILE_FIELDS)[number] | 'InvalidGoFiles' | 'TestGoFiles' | 'XTestGoFiles';

/** The part of a package that `go list -json` is asked for. Files are relative to `Dir`. */
export interface ListedPackage extends Partial<Record<FileField, string[]>> {
  ImportPath?: string;
  Name?: string;
  Dir?: string;
  Standard?: boolean;
  Imports?: string[];
  /** A vendored module has no folder, and a folder that replaces one has no version. */
  Module?: {
    Path: string;
    GoVersion?: string;
    Main?: true;
    Dir?: string;
    Replace?: { Path: string; Version?: string };
  };
  /** The path of the compiled package. */
  Export?: string;
  DefaultGODEBUG?: string;
  Error?: { Err: string; Pos?: string };
}

/** The files of a module. Paths are absolute. */
export interface ModuleListing {
  /** The Go files of its packages, without tests. */
  sources: string[];
  /** Those whose packages have assembly, or import system calls. */
  ofSystem: string[];
  /** The `_test.go` files that Go compiles. */
  tests: string[];
  /** Tests, files for other systems, and embedded files. */
  others: string[];
}

/** Settings of Go: the user's system with C if it has a compiler, the same without C, the system of a graded build, and WebAssembly. */
export const SYSTEMS = {
  native: { CGO_ENABLED: '' },
  own: { CGO_ENABLED: '0' },
  linux: { GOOS: 'linux', GOARCH: 'amd64', CGO_ENABLED: '0' },
  wasm: { GOOS: 'js', GOARCH: 'wasm', CGO_ENABLED: '0' },
} as const;
export type System = keyof typeof SYSTEMS;

const FIELDS =
  'ImportPath,Dir,Standard,GoFiles,CgoFiles,InvalidGoFiles,IgnoredGoFiles,TestGoFiles,XTestGoFiles,EmbedFiles,SFiles,Imports,Error';
const SETTINGS = { ...FEW_THREADS, GOPROXY: 'off', CGO_ENABLED: '1' };
const SYSTEM_CALLS = /^(syscall$|golang\.org\/x\/sys\/)/;
/** With this directive, `go.mod` hides folders from patterns. */
const IGNORE = /^ignore[ \t]*(\([^)]*\)|[ \t].*)/gm;

/**
 * Asks Go for the packages of a module. Go reads a `go.mod` without requirements, so the answer needs no other module,
 * and a tree from before modules has one, too.
 *
 * @param env settings other than those of the user's machine.
 * @throws LabsError when Go refuses the arguments.
 */
export function goList(
  root: string,
  args: readonly string[],
  env: Record<string, string> = {},
  toolchain: Toolchain = findToolchain(),
): ListedPackage[] {
  const ask = (further = {}) =>
    askGo(root, args, { ...toolchain, environment: { ...toolchain.environment, ...SETTINGS, ...env, ...further } });
  const { answersFolder } = toolchain;
  const outline = answersFolder && moduleOutline(root, toolchain);
  if (!answersFolder || !outline) return ask();
  const last = new LastAnswer(answersFolder, 'go-list', [root, args, env]);
  const found = last.find(outline);
  if (found !== undefined) return JSON.parse(String(found));
  const isUntouched = watchModule(root);
  // Go's index knows a file by its size and time. A wrong answer from there would stay.
  const listed = ask({ GODEBUG: 'goindex=0' });
  const isInside = listed.every(({ Dir = root, Standard }) => Standard || !isOutside(root, Dir));
  // A file may have been saved meanwhile.
  if (isInside && moduleOutline(root, toolchain) === outline && isUntouched())
    last.keep(outline, JSON.stringify(listed));
  return listed;
}

function askGo(root: string, args: readonly string[], { environment }: Toolchain): ListedPackage[] {
  return inWorkFolderSync((work) => {
    const [module, overlay] = [join(work, 'go.mod'), join(work, 'overlay.json')];
    const ignored = readSource(join(root, 'go.mod')).match(IGNORE);
    const lines = [`module ${JSON.stringify(moduleName(root) ?? 'labs')}`, `go ${OLDEST_GO}`, ...(ignored ?? [])];
    writeFileSync(module, `${lines.join('\n\n')}\n`);
    writeFileSync(overlay, JSON.stringify({ Replace: { [join(root, 'go.mod')]: module } }));
    const command = ['list', '-e', '-mod=mod', '-buildvcs=false', `-overlay=${overlay}`, `-json=${FIELDS}`, ...args];
    const { status, stdout, stderr } = spawnSync('go', command, {
      cwd: root,
      env: environment,
      encoding: 'utf8',
      maxBuffer: 64 * 1024 * 1024,
    });
    if (status !== 0) {
      throw new LabsError('no-go-package', `Go cannot list the packages in ${root}:\n${stderr?.trim()}`, {
        hint: 'correct the packages or the tags, until `go list` accepts them',
      });
    }
    return parsePackages(stdout);
  });
}

/** Reads the output of `go list -json`, whose objects follow each other without commas. */
export function parsePackages(output: string): ListedPackage[] {
  return JSON.parse(`[${output.replaceAll(/^\}\n\{/gm, '},{').replaceAll(/^\{\}\n(?=\{)/gm, '')}]`);
}

/** Lists a module for the flag `-tags` and a system. */
export type ModuleLister = (root: string, tags: string, system: System) => ModuleListing;

/** Makes a lister for one command. It asks Go once for each module, however many packages are tested. */
export function moduleLister(): ModuleLister {
  const listings = new Map<string, ModuleListing>();
  return (...question) => {
    const listing = listings.get(JSON.stringify(question)) ?? listModule(...question, remembering(findToolchain()));
    listings.set(JSON.stringify(question), listing);
    return listing;
  };
}

export function listModule(root: string, tags: string, system: System, toolchain?: Toolchain): ModuleListing {
  // `-deps` adds the packages that no pattern matches, such as one behind a link.
  const list = (env: Record<string, string>) =>
    goList(root, ['-test', '-deps', tags, './...'], env, toolchain).filter(({ Standard }) => !Standard);
  const indexed = list(SYSTEMS[system]);
  // Go's index, which has the folders that are a few seconds old, forgets a file with a malformed constraint.
  const hasError = indexed.some((each) => each.Dir !== undefined && each.Error !== undefined);
  const packages = hasError ? list({ ...SYSTEMS[system], GODEBUG: 'goindex=0' }) : indexed;
  const paths = (namesOf: (listed: ListedPackage) => string[]) =>
    [...new Set(packages.flatMap((each) => namesOf(each).map((name) => resolve(each.Dir ?? root, name))))].sort();
  // The compiler has to see an invalid file, and fail. A dangling link is one, too, but has no text.
  const goFiles = paths(({ GoFiles = [], CgoFiles = [], InvalidGoFiles = [] }) => [
    ...GoFiles,
    ...CgoFiles,
    ...InvalidGoFiles,
  ]);
  return {
    ofSystem: paths(({ GoFiles = [], SFiles = [], Imports = [] }) =>
      SFiles.length > 0 || Imports.some((name) => SYSTEM_CALLS.test(name)) ? GoFiles : [],
    ),
    // Go lists the `main` of a test binary, too, which is a file of its cache.
    sources: goFiles.filter((path) => /(?<!_test)\.go$/.test(path) && existsSync(path)),
    tests: paths(({ TestGoFiles = [], XTestGoFiles = [] }) => [...TestGoFiles, ...XTestGoFiles]),
    others: paths((each) =>
      [each.EmbedFiles, each.TestGoFiles, each.XTestGoFiles, each.IgnoredGoFiles].flatMap((names) => names ?? []),
    ),
  };
}
