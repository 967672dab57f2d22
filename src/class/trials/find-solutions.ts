import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { shownPath } from '../../base/paths.ts';
import { isRunnable } from '../../round/plan/scenarios/is-runnable.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';

/** Code of the staff that has to pass before students get a test. */
export interface Solution {
  /** A folder or an archive. */
  path: string;
  /** The ids of the tests that it is meant to pass. Absent: all. */
  testIds?: readonly string[];
}

/** The solution that the option or the config names, or else that of each lab. @throws LabsError if a named one does not exist. */
export function findSolutions(option: string | undefined, config: LoadedConfig): Solution[] {
  const named = option ?? (config.solution && resolve(dirname(config.path ?? ''), config.solution));
  if (named === undefined) return solutionsOfLabs(config);
  if (existsSync(named)) return [{ path: named }];
  throw new LabsError('no-solution', `the solution ${shownPath(resolve(named))} does not exist`, {
    hint: `${option === undefined ? '"solution" in the config' : '--solution'} expects a folder or an archive, like a submission`,
  });
}

/** The solutions in the folders of a config's labs. */
export function solutionsOfLabs({ scenarioFiles = [], course }: LoadedConfig): Solution[] {
  return uniqueBy(scenarioFiles, ({ labFolder }) => labFolder).flatMap(({ lab, solutionFolders = [] }) => {
    const testIds = course.tests.flatMap(({ id, entry }) => (entry.name === lab?.name ? id : []));
    return runnable(solutionFolders).map((path) => ({ path, testIds }));
  });
}

/** Without Go on this machine, one of a lab's other solutions is enough to show that its tests can be passed. */
function runnable(folders: readonly string[]): readonly string[] {
  return folders.length < 2 ? folders : folders.filter(isRunnable);
}
