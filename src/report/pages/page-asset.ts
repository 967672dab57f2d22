import { readFileSync } from 'node:fs';
import { LabsError } from '../../base/errors.ts';
import { packagePath } from '../../base/package-path.ts';
import { remembered } from '../../base/remembered.ts';

/**
 * Reads a script or style of the pages, which `npm run build` makes from `browser/`.
 *
 * @throws LabsError when the build has not run.
 */
export const pageAsset = remembered((name: string): string => {
  const path = packagePath('dist', 'pages', name);
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    throw new LabsError('not-built', `cannot read ${path}`, { hint: 'run `npm run build` first', cause });
  }
});
