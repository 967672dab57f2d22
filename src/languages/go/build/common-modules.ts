import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { LabsError } from '../../../base/errors.ts';
import { addToCachedFolder, openCachedFolder } from '../../../runner/submission/cache.ts';
import { readSource } from '../../../runner/submission/glomers/find-programs.ts';
import { directivesIn } from '../glomers/go-module.ts';
import { minorVersion } from '../release/versions.ts';
import { callGo } from './call-go.ts';
import { type GoTarget, staffOf } from './go-target.ts';
import { type Toolchain, withoutAddresses } from './toolchain.ts';
import { inWorkFolder } from './work-folder.ts';

/** Modules that `labs` downloads by itself (docs/reference/go.md). A submission cannot make it ask for any other. */
const COMMON = new Set([
  'github.com/anishathalye/porcupine',
  'github.com/bwmarrin/snowflake',
  'github.com/davecgh/go-spew',
  'github.com/emirpasic/gods',
  'github.com/fatih/color',
  'github.com/google/btree',
  'github.com/google/uuid',
  'github.com/jepsen-io/maelstrom/demo/go',
  'github.com/pkg/errors',
  'github.com/sasha-s/go-deadlock',
  'github.com/sirupsen/logrus',
  'go.uber.org/zap',
  'golang.org/x/exp',
  'golang.org/x/sync',
  // Those above need these.
  'github.com/mattn/go-colorable',
  'github.com/mattn/go-isatty',
  'github.com/petermattis/goid',
  'go.uber.org/atomic',
  'go.uber.org/multierr',
  'golang.org/x/sys',
]);

const VERSION = /^v\d+\.\d+\.\d+[\w.+-]{0,60}$/;
/** Since then Go reads only the part of the graph of modules that a build needs. */
const PRUNES_MINOR = 17;
const DOWNLOADS = 'go-downloads';
const DOWNLOAD_MS = 120_000;

export function isCommonModule(path: string): boolean {
  return COMMON.has(path);
}

/** The modules that import nothing of a hand-out: the common ones and the staff's, unless it may have its own copy of one. */
export function closedModules(target: GoTarget, name: string): string[] {
  const { moduleFolder, localModules = {} } = target;
  const hasCopies = Object.keys(localModules).length > 0 || existsSync(join(moduleFolder, 'vendor'));
  return hasCopies || isCommonModule(name) ? [] : [...COMMON, ...(staffOf(target)?.paths ?? [])];
}

/** A folder for `GOPROXY` with what `labs` has downloaded, and nothing else of this machine. Sandboxes read it. */
export function commonModulesFolder(): string {
  return openCachedFolder(DOWNLOADS).path;
}

/**
 * Fetches the common modules that a hand-out requires, from the user's own module cache or proxy. The `go` command gets
 * their names and versions, and no file of the submission.
 *
 * @returns false when the hand-out requires none.
 * @throws LabsError when one cannot be had.
 */
export async function fetchCommonModules(target: GoTarget, toolchain: Toolchain): Promise<boolean> {
  const path = join(target.moduleFolder, 'go.mod');
  const ofOthers = Object.values(target.localModules ?? {}).map((folder) => join(folder, 'go.mod'));
  // Go reads the go.mod of every version that is required. A replace line stands for all of them.
  const pinned = directivesIn(path, 'replace').map((words) => words.slice(-2));
  const replaced = new Set([...pinned.map(([name]) => name), ...Object.keys(target.localModules ?? {})]);
  const required = [path, ...ofOthers].flatMap((each) => directivesIn(each, 'require'));
  const versions = [...pinned, ...required.filter(([name]) => !replaced.has(name))].flatMap(
    ([name = '', version = '']) => (COMMON.has(name) && VERSION.test(version) ? { name, version } : []),
  );
  if (versions.length === 0) return false;
  const minor = Math.min(minorVersion(/^go +(\S+)/m.exec(readSource(path))?.[1] ?? '1.16'), PRUNES_MINOR);
  const lines = [
    'module common',
    `go 1.${minor}`,
    ...versions.map(({ name, version }) => `require ${name} ${version}`),
  ];
  const { environment, proxies } = toolchain;
  const sources = { GOPROXY: [pathToFileURL(commonModulesFolder()).href, ...proxies].join(), GONOPROXY: 'none' };
  return inWorkFolder(async (cwd) => {
    const env = { ...process.env, ...environment, ...sources, GOMODCACHE: join(cwd, '_modules') };
    const go = async (verb: readonly string[], nameOf: (module: (typeof versions)[number]) => string) => {
      const args = [...verb, '-modcacherw', ...new Set(versions.map(nameOf))];
      const { stderr, error } = await callGo(args, { cwd, env, timeout: DOWNLOAD_MS });
      if (error === null) return;
      const said = withoutAddresses(stderr.trim() || 'the proxy does not answer');
      throw new LabsError('no-download', `a module that go.mod requires cannot be downloaded:\n${said}`, {
        hint: 'check its version, the network and GOPROXY; after `go mod vendor -e` a submission needs no download',
        cause: error,
      });
    };
    writeFileSync(join(cwd, 'go.mod'), `${lines.join('\n')}\n`);
    await go(['mod', 'download'], ({ name, version }) => `${name}@${version}`);
    // An older go.mod does not name what its modules need.
    await go(['list', '-mod=mod', '-e', '-deps'], ({ name }) => name);
    addToCachedFolder(DOWNLOADS, join(env.GOMODCACHE, 'cache', 'download'));
    return true;
  });
}
