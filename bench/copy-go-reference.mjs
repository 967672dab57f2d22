import { execFileSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../src/base/package-path.ts';

/**
 * Writes `go`, `go-2024` or `go-since-2025` as a whole module into a folder of that name, and returns the folder.
 *
 * @param styles those that replace packages of `go-since-2025`.
 */
export function copyGoReference(reference, scratch, styles = []) {
  const folder = join(scratch, reference);
  rmSync(folder, { recursive: true, force: true });
  if (reference === 'go-since-2025') {
    execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder, ...styles]);
  } else {
    // The lab of 2024 is an addition to the module of 2022.
    for (const name of new Set(['go', reference])) cpSync(packagePath('reference', name), folder, { recursive: true });
  }
  return folder;
}
