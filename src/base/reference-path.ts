import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from './errors.ts';
import { packagePath } from './package-path.ts';

export const HOW_TO_GET_REFERENCE =
  'they are the package labs-reference, for the staff of a course: install it beside labs (docs/install.md)';

/**
 * A path below `reference`: in a clone, in the installed package, which has what is nobody's homework, or in the package
 * `labs-reference` beside it, which has the solutions of the labs too. Undefined where none of them has the path.
 */
export function findReference(...parts: string[]): string | undefined {
  const places = [packagePath('reference'), packagePath('..', 'labs-reference')];
  return places.map((folder) => join(folder, ...parts)).find(existsSync);
}

/** True in a clone, and beside `labs-reference`. */
export function hasSolutions(): boolean {
  return findReference('labs') !== undefined;
}

/** A path as `findReference` gives it. @throws LabsError where nothing has it. */
export function referencePath(...parts: string[]): string {
  const path = findReference(...parts);
  if (path !== undefined) return path;
  const what = parts.includes('systems') ? 'the lectures’ systems' : 'the labs’ reference solutions';
  throw new LabsError('no-reference', `this command needs ${what}, which are not installed`, {
    hint: HOW_TO_GET_REFERENCE,
  });
}
