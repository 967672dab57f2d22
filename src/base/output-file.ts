import { accessSync, constants, existsSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { LabsError } from './errors.ts';
import { writeWhole } from './write-whole.ts';

/**
 * Checks, before the work, that its result can be written afterwards.
 *
 * @throws LabsError when the file cannot be written.
 */
export function checkOutput(path: string): void {
  try {
    const found = statSync(path, { throwIfNoEntry: false });
    if (found?.isDirectory()) throw new Error('it is a folder');
    accessSync(found === undefined || found.isFile() ? dirname(path) : path, constants.W_OK);
  } catch (cause) {
    throw cannotWrite(path, cause);
  }
}

/**
 * Writes a file whole or not at all. A pipe or a terminal is written to directly.
 *
 * @throws LabsError when the path cannot be written.
 */
export function writeOutput(path: string, text: string): void {
  try {
    if (isStream(path)) writeFileSync(path, text);
    else writeWhole(path, text);
  } catch (cause) {
    throw cannotWrite(path, cause);
  }
}

/** True for a pipe or a terminal, where a second text does not replace the first. */
export function isStream(path: string): boolean {
  return existsSync(path) && !statSync(path).isFile();
}

function cannotWrite(path: string, cause: unknown): LabsError {
  return new LabsError('bad-output', `cannot write ${path}: ${(cause as Error).message}`, {
    hint: 'name a file in a folder that exists and may be written',
    cause: Object.assign(cause as Error, { path }),
  });
}
