import { accessSync, constants, existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { LabsError } from './errors.ts';

/**
 * Makes a folder and its missing parents.
 *
 * @param hint advice for the case that the folder cannot be made.
 * @throws LabsError with that hint.
 */
export function makeFolder(path: string, hint: string): void {
  try {
    mkdirSync(path, { recursive: true });
  } catch (cause) {
    throw new LabsError('bad-output', `cannot make the folder ${path}: ${reasonFor(path, cause as Error)}`, {
      hint,
      cause,
    });
  }
}

/** Node reports "no such file or directory" for a read-only disk when it makes parents, too. */
function reasonFor(path: string, { message }: Error): string {
  let parent = resolve(path);
  while (!existsSync(parent) && parent !== dirname(parent)) parent = dirname(parent);
  try {
    accessSync(parent, constants.W_OK);
    return message;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EROFS' ? 'the disk is read-only' : message;
  }
}

/** Makes a folder for new files. @throws LabsError if it has any besides `.git`, because nothing is ever overwritten. */
export function makeEmptyFolder(folder: string): void {
  if (existsSync(folder) && (!statSync(folder).isDirectory() || readdirSync(folder).some((name) => name !== '.git'))) {
    throw new LabsError('not-empty', `${folder} exists and is not an empty folder`, {
      hint: 'name a new folder: nothing is ever overwritten',
    });
  }
  makeFolder(folder, 'name another folder');
}
