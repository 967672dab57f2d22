import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { digestOf, LastAnswer } from '../../../runner/submission/cache.ts';
import { stampOf } from '../../../runner/submission/folder-tree.ts';
import { readSource } from '../../../runner/submission/glomers/find-programs.ts';
import { directivesIn } from '../glomers/go-module.ts';
import { isLater } from '../release/versions.ts';
import { type GoTarget, isTestTarget } from './go-target.ts';
import { goFiles } from './source-files.ts';
import type { Toolchain } from './toolchain.ts';

/** The part of a `go.mod` that matters for the build. */
export interface ModuleFile {
  name: string;
  /** Beginning of the import paths of the hand-out's packages: the name, and the way from `go.mod` to them. */
  prefix: string;
  /** The version of the language: `1.15`. */
  language: string;
  /** The version that the file asks for. It may be later than the toolchain, unlike `language`. */
  wantedGo: string;
  /** Path → path of a copy that asks for no later Go than the toolchain. */
  lowered: Readonly<Record<string, string>>;
  requires: readonly { path: string; version: string }[];
  /** The modules that are replaced by other modules or versions, each with its line. */
  forks: readonly { path: string; line: string }[];
  /** The modules that are replaced by a folder which the build cannot have. */
  unreachable: readonly string[];
  /** Lines with settings of Go's runtime, which only `labs go test` obeys. */
  settings: readonly string[];
}

interface GoModJson {
  Module?: { Path: string };
  Go?: string;
  Require?: { Path: string; Version: string }[] | null;
  Replace?: { Old: ModuleVersion; New: ModuleVersion }[] | null;
  GoDebug?: { Key: string; Value: string }[] | null;
}

/** A folder has no version. */
interface ModuleVersion {
  Path: string;
  Version?: string;
}

/** The language of a hand-out without a `go.mod`: the last one in which all iterations of a loop share its variable. */
const LANGUAGE_BEFORE_MODULES = '1.21';

/** The version in a `go.mod`, or that of a module in `vendor/modules.txt`. */
const GO_LINE = /^([ \t]*go[ \t]+|## .*\bgo )(1\.\d\w*(?:\.\d+)?)/m;
/** Directives that may name what only a later Go knows, and that no build needs. */
const LATER_DIRECTIVES = /^(toolchain|tool|ignore|godebug)[ \t]*(\([^)]*\)|[ \t].*)/gm;

const COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//g;
const IMPORTS = /^import\b[ \t]*(\([^)]*\)|.*)/gm;

/** The module that a hand-out until 2020 becomes. */
const OWN_NAME = '6.824';

/**
 * Reads a module's `go.mod` as Go does.
 *
 * @throws LabsError when it is malformed.
 */
export function readModuleFile(target: GoTarget, toolchain: Toolchain, workFolder: string): ModuleFile {
  const { root, moduleFolder, localModules = {} } = target;
  const path = join(moduleFolder, 'go.mod');
  if (!existsSync(path)) {
    return {
      name: OWN_NAME,
      prefix: OWN_NAME,
      language: LANGUAGE_BEFORE_MODULES,
      wantedGo: LANGUAGE_BEFORE_MODULES,
      lowered: {},
      requires: [],
      forks: [],
      unreachable: [],
      settings: [],
    };
  }
  const wantedGo = GO_LINE.exec(readFileSync(path, 'utf8'))?.[2] ?? '1.16';
  const files = [moduleFolder, ...Object.values(localModules)].map((folder) => join(folder, 'go.mod'));
  const lowered = loweredFiles([...files, join(moduleFolder, 'vendor', 'modules.txt')], toolchain, workFolder);
  let content: GoModJson;
  try {
    content = parsed(lowered[path] ?? path, toolchain);
  } catch (cause) {
    const { stderr = '' } = cause as { stderr?: string };
    const reason = String(stderr).replace(/^go: errors parsing .*\n/, '');
    const line = Number(/go\.mod:(\d+)/.exec(reason)?.[1] ?? 1);
    throw new LabsError('bad-go-mod', `Go ${toolchain.version} cannot read ${path}:\n${reason.trim()}`, {
      hint: 'correct go.mod, or install the version of Go that wrote it',
      cause,
      places: [{ file: path, line, column: 1 }],
    });
  }
  // In a workspace, go.mod need not name the other modules.
  const local = Object.keys(localModules)
    .filter((path) => !content.Require?.some(({ Path }) => Path === path))
    .map((Path) => ({ Path, Version: `v${/\/v([1-9]\d*)$/.exec(Path)?.[1] ?? 0}.0.0` }));
  const name = content.Module?.Path ?? '';
  // Go ignores a line that replaces the module itself.
  const replaced = (content.Replace ?? []).filter(({ Old }) => Old.Path !== name);
  const named = ({ Path, Version = '' }: ModuleVersion) => `${JSON.stringify(Path)} ${Version}`;
  const forks = replaced.flatMap(({ Old, New }) =>
    New.Version ? { path: Old.Path, line: `replace ${named(Old)} => ${named(New)}` } : [],
  );
  const inFolders = replaced.flatMap(({ Old, New }) => (New.Version ? [] : Old.Path));
  return {
    name,
    prefix: posix.join(name, relative(moduleFolder, root)),
    language: content.Go ?? '1.16',
    wantedGo,
    lowered,
    requires: [...(content.Require ?? []), ...local].map(({ Path, Version }) => ({ path: Path, version: Version })),
    forks: target.kind === 'standalone' ? [] : forks,
    unreachable:
      target.kind === 'labs'
        ? [...inFolders, ...(target.outsideModules ?? [])].filter((each) => !Object.hasOwn(localModules, each))
        : [],
    settings: isTestTarget(target) ? (content.GoDebug ?? []).map(({ Key, Value }) => `godebug ${Key}=${Value}`) : [],
  };
}

function parsed(path: string, { identity, environment, answersFolder }: Toolchain): GoModJson {
  const stamp = stampOf(path);
  const before = digestOf(identity, readFileSync(path));
  const last = answersFolder === undefined ? undefined : new LastAnswer(answersFolder, 'go-mod', before);
  const found = last?.find(before);
  const answer =
    found ?? execFileSync('go', ['mod', 'edit', '-json', path], { env: environment, cwd: '/', stdio: 'pipe' });
  // The file may have been saved meanwhile.
  if (found === undefined && stampOf(path) === stamp) last?.keep(before, answer);
  return JSON.parse(String(answer)) as GoModJson;
}

/**
 * Copies those of the files that ask for a later Go than the toolchain, with its version instead. `go mod init` writes
 * the student's patch release, and small differences between newer versions concern few solutions.
 */
function loweredFiles(paths: readonly string[], { version }: Toolchain, workFolder: string): Record<string, string> {
  const lower = (line: string, before: string, wanted: string) => (isLater(wanted, version) ? before + version : line);
  return Object.fromEntries(
    paths.filter(existsSync).flatMap((path, i) => {
      const text = readFileSync(path, 'utf8');
      const changed = text.replaceAll(new RegExp(GO_LINE, 'gm'), lower);
      if (changed === text) return [];
      const copy = join(workFolder, `lowered-${i}.mod`);
      writeFileSync(copy, changed.replaceAll(LATER_DIRECTIVES, ''));
      return [[path, copy]];
    }),
  );
}

/** Tells whether an import path belongs to a module. */
export function isIn(module: string, name: string): boolean {
  return `${name}/`.startsWith(`${module}/`);
}

/** The packages that a program imports from outside its module, together with those that its local modules import. */
export function withLocalImports({ localModules = {} }: GoTarget, outside: readonly string[]): string[] {
  const modules = Object.entries(localModules).sort(([a], [b]) => b.length - a.length);
  const names = new Set(outside);
  for (const name of names) {
    const [module, top] = modules.find(([each]) => isIn(each, name)) ?? [];
    if (module === undefined || top === undefined) continue;
    const folder = join(top, name.slice(module.length));
    const files = existsSync(folder + sep) ? goFiles(folder) : [];
    const texts = files.filter((file) => !file.endsWith('_test.go')).map((file) => readSource(join(folder, file)));
    const imports = texts.flatMap((text) => text.replaceAll(COMMENT, '').match(IMPORTS) ?? []).join('\n');
    for (const [, path = ''] of imports.matchAll(/["`]([\w][^"`\s]*)["`]/g)) {
      if (/^[^/]*\./.test(path) || modules.some(([each]) => isIn(each, path))) names.add(path);
    }
  }
  return [...names];
}

/** The names of the modules that the local modules of a hand-out require. */
export function requiredByLocalModules({ localModules = {} }: GoTarget): string[] {
  return Object.values(localModules).flatMap((top) =>
    directivesIn(join(top, 'go.mod'), 'require').map(([name = '']) => name),
  );
}

/**
 * Writes a `go.mod` for the build, with its `go.sum` beside it, and returns its path. A lab's has no requirement on a folder
 * that the lab does not import, and none at all if only the course's tester has any, so that nobody has to fetch them.
 *
 * @throws LabsError if the program imports a module from a folder that it cannot have.
 */
export function writeModuleFile(
  folder: string,
  { kind, moduleFolder, localModules = {} }: GoTarget,
  module: ModuleFile,
  outside: readonly string[],
): string {
  const isImported = (path: string) => outside.some((name) => isIn(path, name));
  const refused = module.unreachable.find(isImported);
  if (refused !== undefined) {
    throw new LabsError('refused-replace', `the folder of the module ${refused} is not in the submission`, {
      hint: 'move it into the submission, and correct its path in go.mod or go.work',
    });
  }
  const isInFolder = (path: string) => Object.hasOwn(localModules, path) || module.unreachable.includes(path);
  const requires = module.requires.filter(
    ({ path }) => kind !== 'labs' || (isInFolder(path) ? isImported(path) : outside.length > 0),
  );
  const path = join(folder, 'labs.mod');
  const lines = [
    `module ${JSON.stringify(module.name)}`,
    `go ${module.language}`,
    ...requires.map(({ path: name, version }) => `require ${JSON.stringify(name)} ${version}`),
    ...Object.entries(localModules).map((pair) => `replace ${pair.map((text) => JSON.stringify(text)).join(' => ')}`),
    ...module.forks.flatMap(({ path: name, line }) => (Object.hasOwn(localModules, name) ? [] : line)),
    ...module.settings,
  ];
  writeFileSync(path, `${lines.join('\n')}\n`);
  const sums = join(moduleFolder, 'go.sum');
  writeFileSync(join(folder, 'labs.sum'), existsSync(sums) ? readFileSync(sums) : '');
  return path;
}
