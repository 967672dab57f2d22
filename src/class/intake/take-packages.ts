import type { LoadedConfig } from '../../config/load-config.ts';
import { packCoursePackages, unpackPackages } from '../../submission/typescript/course-packages.ts';

/**
 * Copies the course's npm packages into a run folder, above the code of the submissions. There, replay lines find them as
 * Node would. They are no part of the spec, so that adding one keeps the results of the other students.
 */
export function takePackages({ packages }: LoadedConfig, codeFolder: string): void {
  if (packages !== undefined) unpackPackages(packCoursePackages(packages), codeFolder);
}
