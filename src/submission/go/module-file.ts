import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { howToGetGo, isLater, minorVersion } from './go-versions.ts';
import type { HandOut } from './hand-out.ts';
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
  /** Further lines, which only `labs go test` obeys: settings of Go's runtime, and forks of modules. */
  directives: readonly string[];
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

/** Since then a loop's variable is a new one in every turn: code for it means something else to older versions. */
const NEW_LOOPS_MINOR = 22;
/** Since then `go.mod` may name a patch release, and Go refuses a module that asks for a later one. */
const CHECKS_VERSIONS_MINOR = 21;

/** The version in a `go.mod`, or that of a module in `vendor/modules.txt`. */
const GO_LINE = /^([ \t]*go[ \t]+|## .*\bgo )(1\.\d\w*(?:\.\d+)?)/m;
/** Directives that an older Go may not know, and that no build needs. */
const LATER_DIRECTIVES = /^(toolchain|tool|ignore|godebug)[ \t]*(\([^)]*\)|[ \t].*)/gm;

/** The module that a hand-out until 2020 becomes. */
const OWN_NAME = '6.824';

/**
 * Reads a module's `go.mod` as Go does.
 *
 * @throws LabsError when it is malformed, wants a newer language than there is, or replaces modules.
 */
export function readModuleFile(
  { root, moduleFolder, standalone }: HandOut,
  toolchain: Toolchain,
  workFolder: string,
): ModuleFile {
  const path = join(moduleFolder, 'go.mod');
  const installed = minorVersion(toolchain.version);
  if (!existsSync(path)) {
    const language = `1.${Math.min(installed, NEW_LOOPS_MINOR - 1)}`;
    return {
      name: OWN_NAME,
      prefix: OWN_NAME,
      language,
      wantedGo: language,
      lowered: {},
      requires: [],
      directives: [],
    };
  }
  const wantedGo = GO_LINE.exec(readFileSync(path, 'utf8'))?.[2] ?? '1.16';
  if (minorVersion(wantedGo) > installed && installed < NEW_LOOPS_MINOR) {
    throw new LabsError('newer-go', `${path} asks for Go ${wantedGo}, but Go ${toolchain.version} is installed`, {
      hint: howToGetGo(toolchain.version),
    });
  }
  const files = [moduleFolder, ...Object.values(standalone?.localModules ?? {})].map((folder) =>
    join(folder, 'go.mod'),
  );
  const lowered = loweredFiles([...files, join(moduleFolder, 'vendor', 'modules.txt')], toolchain, workFolder);
  let content: GoModJson;
  try {
    content = parsed(lowered[path] ?? path, toolchain);
  } catch (cause) {
    const { stderr = '' } = cause as { stderr?: string };
    const reason = String(stderr).replace(/^go: errors parsing .*\n/, '');
    throw new LabsError('bad-go-mod', `Go ${toolchain.version} cannot read ${path}:\n${reason.trim()}`, {
      hint: 'correct go.mod, or install the version of Go that wrote it',
      cause,
    });
  }
  // In a workspace, go.mod need not name the other modules.
  const local = Object.keys(standalone?.localModules ?? {})
    .filter((path) => !content.Require?.some(({ Path }) => Path === path))
    .map((Path) => ({ Path, Version: 'v0.0.0' }));
  const name = content.Module?.Path ?? '';
  // Go ignores a line that replaces the module itself.
  const replaced = content.Replace?.find(({ Old }) => Old.Path !== name);
  if (replaced !== undefined && standalone === undefined) {
    throw new LabsError('refused-replace', `${path} replaces the module ${replaced.Old.Path}`, {
      hint: 'remove the replace line: a submission is compiled from its own folder alone',
    });
  }
  return {
    name,
    prefix: posix.join(name, relative(moduleFolder, root)),
    language: content.Go ?? '1.16',
    wantedGo,
    lowered,
    requires: [...(content.Require ?? []), ...local].map(({ Path, Version }) => ({ path: Path, version: Version })),
    directives: standalone?.goTest === undefined ? [] : directivesOf(content),
  };
}

function directivesOf({ GoDebug, Replace }: GoModJson): string[] {
  const named = ({ Path, Version = '' }: ModuleVersion) => `${JSON.stringify(Path)} ${Version}`;
  return [
    ...(GoDebug ?? []).map(({ Key, Value }) => `godebug ${Key}=${Value}`),
    ...(Replace ?? []).flatMap(({ Old, New }) => (New.Version ? `replace ${named(Old)} => ${named(New)}` : [])),
  ];
}

/** The latest answer of Go: few edits change `go.mod`. */
let latest: { key: string; content: GoModJson } | undefined;

function parsed(path: string, { identity, environment }: Toolchain): GoModJson {
  const key = `${identity}\0${readFileSync(path, 'latin1')}`;
  if (latest?.key === key) return latest.content;
  const options = { encoding: 'utf8', env: environment, cwd: '/', stdio: 'pipe' } as const;
  const content = JSON.parse(execFileSync('go', ['mod', 'edit', '-json', path], options)) as GoModJson;
  // The file may have been saved meanwhile.
  if (key === `${identity}\0${readFileSync(path, 'latin1')}`) latest = { key, content };
  return content;
}

/**
 * Copies those of the files that ask for a later Go than the toolchain, with its version instead. `go mod init` writes
 * the student's patch release, and small differences between newer versions concern few solutions.
 */
function loweredFiles(paths: readonly string[], { version }: Toolchain, workFolder: string): Record<string, string> {
  const own = minorVersion(version) < CHECKS_VERSIONS_MINOR ? `1.${minorVersion(version)}` : version;
  const lower = (line: string, before: string, wanted: string) => (isLater(wanted, own) ? before + own : line);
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

/**
 * Writes a `go.mod` for the build, with its `go.sum` beside it, and returns its path. Modules that only the course's
 * tester imports are left out, so that nobody has to fetch them.
 */
export function writeModuleFile(
  folder: string,
  { moduleFolder, standalone }: HandOut,
  module: ModuleFile,
  outside: readonly string[],
): string {
  const path = join(folder, 'labs.mod');
  const requires = outside.length === 0 && standalone === undefined ? [] : module.requires;
  const lines = [
    `module ${JSON.stringify(module.name)}`,
    `go ${module.language}`,
    ...requires.map(({ path: name, version }) => `require ${JSON.stringify(name)} ${version}`),
    ...Object.entries(standalone?.localModules ?? {}).map(
      (pair) => `replace ${pair.map((text) => JSON.stringify(text)).join(' => ')}`,
    ),
    ...module.directives,
  ];
  writeFileSync(path, `${lines.join('\n')}\n`);
  const sums = join(moduleFolder, 'go.sum');
  writeFileSync(join(folder, 'labs.sum'), existsSync(sums) ? readFileSync(sums) : '');
  return path;
}
