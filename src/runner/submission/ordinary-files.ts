import { type Dirent, readdirSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { orNothing } from './or-nothing.ts';

/** More files than a submission and its packages have. */
const FILES_MAX = 200_000;

/**
 * Checks that there is nothing in a submission's folder whose reading never ends: pipes, devices, or links to them.
 * Bundlers open more files than the modules, `package.json` for one. A socket cannot be opened, so it may stay: Git's file
 * monitor keeps one in `.git`.
 *
 * @throws LabsError at the first one.
 */
export function requireOrdinaryFiles(root: string): void {
  const folders = [root];
  let files = 0;
  for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (++files > FILES_MAX) {
        throw new LabsError('odd-file', `the submission has more than ${FILES_MAX} files`, {
          hint: 'remove what is not part of it',
        });
      }
      if (entry.isDirectory()) folders.push(path);
      else if (!isOrdinary(entry, path)) {
        throw new LabsError('odd-file', `${relative(root, path)} in the submission is neither a file nor a folder`, {
          hint: 'a submission holds ordinary files only: no pipes or devices, and no links to any',
        });
      }
    }
  }
}

function isOrdinary(entry: Dirent, path: string): boolean {
  if (entry.isFile() || entry.isSocket()) return true;
  if (!entry.isSymbolicLink()) return false;
  const target = orNothing(() => statSync(path));
  // A link may lead nowhere: whoever imports it will hear of it.
  return target === undefined || target.isFile() || target.isDirectory() || target.isSocket();
}
