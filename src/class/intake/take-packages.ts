import { listNames } from '../../base/first-names.ts';
import {
  changedPackages,
  packCoursePackages,
  unpackPackages,
} from '../../languages/typescript/build/course-packages.ts';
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
