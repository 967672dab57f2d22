import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { listNames } from '../../base/first-names.ts';
import { packCoursePackages, unpackPackages } from '../../languages/typescript/build/course-packages.ts';
import { packageOf } from '../../languages/typescript/build/npm-packages.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';

/**
 * Copies the course's npm packages into a run folder, above the code of the submissions. There, replay lines find them as
 * Node would. They are no part of the spec, so that adding one keeps the results of the other students.
 *
 * @param keepsResults true if results stay that were made with the folder's packages. None of those may change then.
 * @returns a warning if the folder keeps its packages for that reason.
 */
export function takePackages(
  { packages }: Pick<LoadedConfig, 'packages'>,
  codeFolder: string,
  { keepsResults }: { keepsResults: boolean },
): string[] {
  if (packages === undefined) return [];
  const archive = packCoursePackages(packages);
  const changed = keepsResults ? changedPackages(codeFolder, archive) : [];
  if (changed.length === 0) {
    unpackPackages(archive, codeFolder);
    return [];
  }
  return [
    `the course has changed or removed ${listNames(changed)}, so the run keeps its own npm packages, and gets no new ones; \`labs regrade RUN\` grades everybody with today’s`,
  ];
}

/** Compares files, because a package that the staff have written may change without a new version. */
function changedPackages(codeFolder: string, archive: Buffer): string[] {
  const before = join(codeFolder, 'node_modules');
  if (!existsSync(before)) return [];
  const files = readdirSync(before, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(before, join(parentPath, name)).replaceAll(sep, '/'));
  const draft = mkdtempSync(join(codeFolder, 'packages.tmp-'));
  try {
    const after = join(unpackPackages(archive, draft), 'node_modules');
    const differs = (file: string) =>
      !existsSync(join(after, file)) || !readFileSync(join(after, file)).equals(readFileSync(join(before, file)));
    return [...new Set(files.filter(differs).map(packageOf))].sort();
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}
