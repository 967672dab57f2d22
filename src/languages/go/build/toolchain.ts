import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { LabsError } from '../../../base/errors.ts';
import { realPath } from '../../../base/paths.ts';
import { printNotes } from '../../../base/print-notes.ts';
import { cacheFolder, spareFolder, writableFolder } from '../../../runner/submission/cache.ts';
import { markUsed } from '../../../runner/submission/prune-cache.ts';
import { folderToFindTools } from '../../../runner/submission/trusted-folder.ts';
import { howToGetGo, isTested, isTooOld, NEWEST_GO, OLDEST_GO, releaseOf } from '../release/versions.ts';

/** The `go` command of this machine. */
export interface Toolchain {
  /** True for plain Go, whose library has no simulation. */
  hasOnlyRealClock?: boolean;
  /** The cache in which its answers are remembered. Absent: the `go` command is asked each time. */
  answersFolder?: string;
  /** `1.27.4`, without what a distribution adds. */
  version: string;
  /** Tells installations apart, for the keys of caches. */
  identity: string;
  /** Folder of its own sources. */
  root: string;
  /** The file in which `go env -w` saves the user's settings. */
  settingsFile: string;
  /** The places from which the user gets modules: the module cache, and the proxies. */
  proxies: readonly string[];
  /** Environment of its processes. It holds nothing with which a user or a submission could change the build. */
  environment: Readonly<Record<string, string>>;
}

/** Keeps a grader's builds to a few threads. Autolab allows a job 100 of them, however many cores there are. */
export const FEW_THREADS = { GOMAXPROCS: '2' } as const;

/** Compiler and linker end before a garbage collection pays. A sandbox has too little memory to spare for this. */
export const RARE_COLLECTIONS = { GOGC: 'off', GOMEMLIMIT: '512MiB' } as const;

/** More than the largest file in Go's build cache, which a failed build leaves unwritten. */
const ROOM_BYTES = 20_000_000;
const PROBE_BYTES = 65_536;
const SPARE_CACHE = 'labs-go-build';

const SETTINGS = ['GOVERSION', 'GOROOT', 'GOCACHE', 'GOMODCACHE', 'GOPROXY', 'GOENV'] as const;
type Settings = Record<(typeof SETTINGS)[number], string>;

let found: Toolchain | undefined;

/**
 * The toolchain that `go` is for the user: a version manager and the user's GOTOOLCHAIN have their say, and `go.mod` has none.
 * A release that is newer than the tested one makes way for that, if GOTOOLCHAIN lets Go switch.
 *
 * @throws LabsError when there is none, or an old one.
 */
export function findToolchain(): Toolchain {
  found ??= withRoom(lookForToolchain());
  // Go's caches may be entries of ours.
  const { GOCACHE = '', GOMODCACHE = '' } = found.environment;
  for (const folder of [GOCACHE, GOMODCACHE]) if (dirname(folder) === cacheFolder()) markUsed(folder);
  return found;
}

/** The toolchain for the user's own code, which is built again after every edit. */
export function remembering(toolchain: Toolchain): Toolchain {
  return { ...toolchain, answersFolder: cacheFolder() };
}

/** The toolchain for plain Go. */
export function forPlainGo(toolchain: Toolchain): Toolchain {
  return { ...toolchain, hasOnlyRealClock: true };
}

/** The toolchain with a temporary build cache, if its own is full or read-only. Go refuses to work without one. */
export function withRoom(toolchain: Toolchain): Toolchain {
  const { environment } = toolchain;
  if (environment.GOCACHE?.endsWith(SPARE_CACHE) || hasRoom(environment.GOCACHE ?? '')) return toolchain;
  return { ...toolchain, environment: { ...environment, GOCACHE: join(spareFolder(), SPARE_CACHE) } };
}

function hasRoom(folder: string): boolean {
  const path = join(folder, `labs-${process.pid}`);
  try {
    mkdirSync(folder, { recursive: true });
    // Only an attempt shows a quota.
    try {
      writeFileSync(path, Buffer.alloc(PROBE_BYTES));
    } finally {
      rmSync(path, { force: true });
    }
    const { bavail, bsize } = statfsSync(folder);
    return bavail * bsize >= ROOM_BYTES;
  } catch {
    return false;
  }
}

/** The flag of `go build` for linking a program with the patched library. */
export function linkerFlags(isNative = false): string {
  return `-ldflags=${linkerArguments(isNative).join(' ')}`;
}

/**
 * A native binary needs no symbols. It has no build id, either, because only the `go` command can compute one. Our code reads
 * variables of Go's runtime, which the linker would refuse.
 */
export function linkerArguments(isNative: boolean): string[] {
  return ['-w', ...(isNative ? ['-s', '-buildid='] : []), '-checklinkname=0'];
}

/** The folder for temporary programs. Where the usual one lets no program run, Go's users set GOTMPDIR. */
export function folderForPrograms({ environment }: Toolchain): string {
  return environment.GOTMPDIR || tmpdir();
}

/** The value that the user has set in the environment, or else with `go env -w`; empty if there is none. */
export function userSetting(name: string, settingsFile: string): string {
  const saved = existsSync(settingsFile) ? readFileSync(settingsFile, 'utf8') : '';
  return process.env[name] || new RegExp(`^${name}=(.*)`, 'm').exec(saved)?.[1] || '';
}

/** The value of `GOPROXY` with which Go takes modules from a module cache. */
function proxyOf(moduleCache: string): string {
  return pathToFileURL(join(moduleCache, 'cache', 'download')).href;
}

function lookForToolchain(): Toolchain {
  const { GOVERSION, GOROOT: root, GOCACHE, GOMODCACHE, GOPROXY, GOENV: settingsFile } = chosenSettings();
  const version = releaseOf(GOVERSION);
  if (GOVERSION === '' || isTooOld(version)) {
    throw new LabsError('old-go', `${version === '' ? 'the installed Go' : `Go ${version}`} is too old`, {
      hint: howToGetGo(version || undefined),
    });
  }
  // Without a home, Go has no caches of its own.
  const ownModules = join(writableFolder(), 'go-own-modules');
  const modules = GOMODCACHE || ownModules;
  // Go keeps the toolchains that it downloads in the module cache, and refuses to overlay a file in there.
  const isDownloaded = realPath(root).startsWith(realPath(modules) + sep);
  const temporary = userSetting('GOTMPDIR', settingsFile);
  const environment = {
    PATH: [join(root, 'bin'), process.env.PATH].join(delimiter),
    HOME: process.env.HOME ?? '/',
    ...(process.env.TMPDIR === undefined ? {} : { TMPDIR: process.env.TMPDIR }),
    ...(existsSync(temporary) && hasRoom(temporary) && { GOTMPDIR: resolve(temporary) }),
    GOROOT: root,
    GOCACHE: isAbsolute(GOCACHE) ? GOCACHE : join(cacheFolder(), 'go-build'),
    GOMODCACHE: isDownloaded ? ownModules : modules,
    GOENV: 'off',
    GOFLAGS: '',
    GOPROXY: isDownloaded ? `${proxyOf(modules)},off` : 'off',
    GOSUMDB: 'off',
    GOTOOLCHAIN: 'local',
    GOWORK: 'off',
    CGO_ENABLED: '0',
  };
  const proxies = [proxyOf(modules), ...GOPROXY.split(/[,|]/).filter((entry) => !['', 'direct'].includes(entry))];
  return { version, identity: `${GOVERSION} ${root}`, root, settingsFile, proxies, environment };
}

/** The settings of the release that the user's GOTOOLCHAIN names, or else those of the `go` on the path. */
function chosenSettings(): Settings {
  const local = askGo('local');
  // With `+auto`, go.mod could ask for another one.
  const choice = userSetting('GOTOOLCHAIN', local.GOENV);
  const [pinned] = /^go1[^+\s]*/.exec(choice) ?? [];
  if (pinned !== undefined && isTooOld(pinned)) {
    const remedy = process.env.GOTOOLCHAIN
      ? `set GOTOOLCHAIN=go${NEWEST_GO} in the environment`
      : `run \`go env -w GOTOOLCHAIN=go${NEWEST_GO}\``;
    throw new LabsError('old-go', `GOTOOLCHAIN chooses Go ${releaseOf(pinned)}, which is too old`, {
      hint: `labs works with Go ${OLDEST_GO}: ${remedy}`,
    });
  }
  if (pinned !== undefined) return pinned === local.GOVERSION ? local : askGo(pinned);
  if (local.GOVERSION === '' || isTested(local.GOVERSION)) return local;
  const settings = switchToTested(local, choice || userSetting('GOTOOLCHAIN', join(local.GOROOT, 'go.env')));
  // The processes that we start take the same Go, and do not ask again.
  process.env.GOTOOLCHAIN = settings === local ? 'local' : `go${NEWEST_GO}`;
  return settings;
}

/** A Go that is newer than ours can fetch a tested release, as it does for a go.mod. @param choice the value of GOTOOLCHAIN. */
function switchToTested(local: Settings, choice: string): Settings {
  const [, source] = /^(?:local\+)?(auto|path)$/.exec(choice || 'auto') ?? [];
  if (source === undefined) return local;
  const how = source === 'auto' ? 'which Go downloads once' : 'if that is on the PATH';
  const installed = releaseOf(local.GOVERSION);
  printNotes('note', [
    `labs is not tested with Go ${installed}, so it sets GOTOOLCHAIN to go${NEWEST_GO}, ${how}; GOTOOLCHAIN=local forbids this`,
  ]);
  try {
    const settings = askGo(source === 'auto' ? `go${NEWEST_GO}` : `go${NEWEST_GO}+path`);
    if (releaseOf(settings.GOVERSION) === NEWEST_GO) return settings;
  } catch (error) {
    if (!(error instanceof LabsError)) throw error;
  }
  printNotes('warning', [
    `Go ${NEWEST_GO} is not available, so labs goes on with Go ${installed}; \`GOTOOLCHAIN=go${NEWEST_GO} go version\` shows why`,
  ]);
  return local;
}

function askGo(GOTOOLCHAIN: string): Settings {
  const env = { ...process.env, GOTOOLCHAIN, GOFLAGS: '', GOWORK: 'off' };
  const cwd = folderToFindTools();
  try {
    const values = execFileSync('go', ['env', ...SETTINGS], { encoding: 'utf8', env, cwd, stdio: 'pipe' }).split('\n');
    return Object.fromEntries(SETTINGS.map((name, i) => [name, values[i]?.trim() ?? ''])) as Settings;
  } catch (cause) {
    const { code, stderr, message } = cause as NodeJS.ErrnoException & { stderr?: string };
    if (code === 'ENOENT')
      throw new LabsError('no-go', 'Go code needs the `go` command, which was not found', { hint: howToGetGo() });
    const place = cwd === '.' ? 'here' : `in ${cwd}`;
    const remedy = GOTOOLCHAIN === 'local' ? `make \`go version\` work ${place}` : 'correct or remove GOTOOLCHAIN';
    throw new LabsError('no-go', `the \`go\` command does not work\n${withoutAddresses(stderr?.trim() || message)}`, {
      hint: `${remedy}; ${howToGetGo()}`,
      cause,
    });
  }
}

/** Students read what the `go` command of a grader says, and the address of a proxy may hold a token. */
export function withoutAddresses(output: string): string {
  return output.replaceAll(/\b(https?|file):\/\/[^\s"]*[^\s":]/g, 'the proxy');
}
