import { cpSync, existsSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isOutside } from '../../../base/is-outside.ts';
import { realPath } from '../../../base/real-path.ts';
import { foldersAbove } from '../../../submission/typescript/folders-above.ts';
import type { Base } from './read-base.ts';

/** Gives the base the npm packages that are installed for a folder of the checkout, since git has none of them. */
export function lendPackages({ repository, tree }: Base, folder: string): void {
  for (const above of [folder, ...foldersAbove(folder)]) {
    const packages = join(above, 'node_modules');
    const target = tree.pathOf(packages);
    if (!existsSync(packages) || !existsSync(tree.pathOf(above)) || existsSync(target)) continue;
    // In a copy, the link of an npm workspace leads to the base's own files.
    if (isOutside(repository, above)) symlinkSync(packages, target, 'junction');
    else cpSync(realPath(packages), target, { recursive: true, verbatimSymlinks: true, filter: isWanted });
  }
}

function isWanted(path: string): boolean {
  return basename(path) !== 'labs-6824';
}
