import { execFile } from 'node:child_process';
import { lstatSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { LabsError } from '../../base/errors.ts';
import { addToCachedFolder, openCachedFolder } from '../cache.ts';
import { minorVersion } from './go-versions.ts';
import type { HandOut } from './hand-out.ts';
import { type Toolchain, withoutAddresses } from './toolchain.ts';

/** Modules that `labs` downloads by itself (docs/guide/go.md). A submission cannot make it ask for any other. */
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

const REQUIREMENT = /^(?:require)?[ \t]*(\S+)[ \t]+(v\d+\.\d+\.\d+[\w.+-]{0,60})\s/gm;
/** Since then Go reads only the part of the graph of modules that a build needs. */
const PRUNES_MINOR = 17;
const DOWNLOADS = 'go-downloads';
const DOWNLOAD_MS = 120_000;

export function isCommonModule(path: string): boolean {
  return COMMON.has(path);
}

/** A folder for `GOPROXY` with what `labs` has downloaded, and nothing else of this machine. Jails read it. */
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
export async function fetchCommonModules({ moduleFolder }: HandOut, toolchain: Toolchain): Promise<boolean> {
  const path = join(moduleFolder, 'go.mod');
  const text = lstatSync(path, { throwIfNoEntry: false })?.isFile() ? `${readFileSync(path, 'utf8')}\n` : '';
  const required = [...text.matchAll(REQUIREMENT)].map(([, name = '', version]) => [name, version] as const);
  const versions = new Map(required.filter(([name]) => COMMON.has(name)));
  if (versions.size === 0) return false;
  const minor = Math.min(minorVersion(/^go +(\S+)/m.exec(text)?.[1] ?? '1.16'), PRUNES_MINOR);
  const lines = ['module common', `go 1.${minor}`, ...[...versions].map((pair) => `require ${pair.join(' ')}`)];
  const { environment, proxies } = toolchain;
  const sources = { GOPROXY: [pathToFileURL(commonModulesFolder()).href, ...proxies].join(), GONOPROXY: 'none' };
  const cwd = mkdtempSync(join(tmpdir(), 'labs-go-'));
  const env = { ...process.env, ...environment, ...sources, GOMODCACHE: join(cwd, '_modules') };
  const go = (...args: string[]) =>
    promisify(execFile)('go', [...args, '-modcacherw', ...versions.keys()], { cwd, env, timeout: DOWNLOAD_MS });
  try {
    writeFileSync(join(cwd, 'go.mod'), `${lines.join('\n')}\n`);
    await go('mod', 'download');
    // An older go.mod does not name what its modules need.
    await go('list', '-mod=mod', '-e', '-deps');
    addToCachedFolder(DOWNLOADS, join(env.GOMODCACHE, 'cache', 'download'));
    return true;
  } catch (cause) {
    if (!Object.hasOwn(cause as Error, 'stderr')) throw cause;
    const said = (cause as { stderr?: string }).stderr?.trim() || 'the proxy does not answer';
    throw new LabsError(
      'no-download',
      `a module that go.mod requires cannot be downloaded:\n${withoutAddresses(said)}`,
      {
        hint: 'check its version, the network and GOPROXY; after `go mod vendor -e` a submission needs no download',
        cause,
      },
    );
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
