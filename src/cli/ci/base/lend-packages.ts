import { cpSync, existsSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isOutside } from '../../../base/is-outside.ts';
import { realPath } from '../../../base/real-path.ts';
import { foldersAbove } from '../../../submission/typescript/folders-above.ts';
import { readSettings } from '../../../submission/typescript/read-settings.ts';
import type { Base } from './read-base.ts';
import { contentOf } from './tester-files.ts';

const LOCK_FILES = ['package-lock.json', 'npm-shrinkwrap.json', 'yarn.lock', 'pnpm-lock.yaml', 'bun.lock'];
/** The keys of a package.json that decide what is installed. */
const PACKAGE_KEYS = /dependencies$|^(overrides|resolutions|pnpm)$/i;

/** Tells whether the base asks for other packages than those that it is lent. */
export function hasOtherPackages({ repository, tree }: Base, folder: string): boolean {
  const wantedIn = (place: string) => [
    Object.fromEntries(
      Object.entries(readSettings(join(place, 'package.json')) ?? {}).filter(([key]) => PACKAGE_KEYS.test(key)),
    ),
    ...LOCK_FILES.map((name) => contentOf(join(place, name))),
  ];
  return [folder, ...foldersAbove(folder)]
    .filter((above) => !isOutside(repository, above))
    .some((above) => {
      const [before, after] = [wantedIn(tree.pathOf(above)), wantedIn(above)];
      // An installation writes a lock file where the repository has none.
      return before.some((each, place) => each !== undefined && !isDeepStrictEqual(each, after[place]));
    });
}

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
