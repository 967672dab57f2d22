import { chmodSync, mkdirSync, mkdtempSync, symlinkSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = mkdtempSync(join(tmpdir(), 'labs-tests-'));

/** Gives each run of the tests its own folder for temporary files and bundles. */
export function setup(): void {
  // Go's own packages take a minute to compile for each new cache, and so do those for sandboxes.
  const userCache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  const packages = join(userCache, 'labs', 'go-packages');
  mkdirSync(packages, { recursive: true });
  process.env.GOCACHE ??= join(userCache, 'go-build');
  process.env.TMPDIR = folder;
  // As with /tmp, other users can pass through: some native tests run as one. The cache is closed to them, as in a home.
  chmodSync(folder, 0o711);
  // A test that repeats a command means a second run, and leaves no process behind.
  process.env.LABS_NO_CACHE = '1';
  process.env.LABS_NO_BACKGROUND = '1';
  delete process.env.LABS_NO_ORIGINALS;
  delete process.env.LABS_REPORTER;
  process.env.XDG_CACHE_HOME = join(folder, 'cache');
  mkdirSync(join(folder, 'cache', 'labs'), { recursive: true, mode: 0o700 });
  symlinkSync(packages, join(folder, 'cache', 'labs', 'go-packages'));
}

/** Removing so many files takes long, and vitest must hear from its workers meanwhile. */
export async function teardown(): Promise<void> {
  await rm(folder, { recursive: true, force: true });
}
