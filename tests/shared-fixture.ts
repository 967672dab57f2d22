import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';

/**
 * A folder that all test files of a run share, and that none may change. Builds are cached by their folder, so its code is
 * built only once.
 *
 * @param write makes the folder among the temporary files, and returns its path.
 */
export function sharedFixture(name: string, write: () => string): string {
  const path = join(process.env.LABS_TEST_SHARED, name);
  try {
    if (!existsSync(path)) renameSync(write(), path);
  } catch (error) {
    // Another file may have been quicker.
    if (!existsSync(path)) throw error;
  }
  return path;
}
