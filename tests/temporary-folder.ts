import { chmodSync, mkdirSync, mkdtempSync, realpathSync, symlinkSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';

let folder: string;

/** Gives each run of the tests its own folder for temporary files. The runs of one `.ci/run` share their cache and fixtures. */
export function setup(): void {
  folder = mkdtempSync(join(tmpdir(), 'labs-tests-'));
  const userCache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  process.env.GOCACHE ??= join(userCache, 'go-build');
  process.env.TMPDIR = folder;
  // As with /tmp, other users can pass through: some native tests run as one.
  chmodSync(folder, 0o711);
  // A test that repeats a command means a second run, and leaves no process behind.
  process.env.LABS_NO_CACHE = '1';
  process.env.LABS_NO_BACKGROUND = '1';
  delete process.env.LABS_NO_ORIGINALS;
  delete process.env.LABS_REPORTER;
  process.env.LABS_TEST_SHARED ??= folder;
  process.env.XDG_CACHE_HOME = makeCacheHome(process.env.LABS_TEST_SHARED, userCache);
}

/** Makes a folder for XDG_CACHE_HOME. It borrows Go's library for sandboxes from another one, since that takes a minute to compile. */
export function makeCacheHome(parent: string, lender: string): string {
  const home = join(parent, 'cache');
  const packages = join(lender, 'labs', 'go-packages');
  mkdirSync(packages, { recursive: true });
  // The cache is closed to other users, as in a home.
  mkdirSync(join(home, 'labs'), { recursive: true, mode: 0o700 });
  try {
    symlinkSync(realpathSync(packages), join(home, 'labs', 'go-packages'));
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
  }
  return home;
}

/** Removing so many files takes long, and vitest must hear from its workers meanwhile. */
export async function teardown(): Promise<void> {
  await rm(folder, { recursive: true, force: true });
}
