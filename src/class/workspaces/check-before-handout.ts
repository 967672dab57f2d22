import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { isOutside, realPath, shownPath } from '../../base/paths.ts';
import { testsOf } from '../../labs/courses/course.ts';
import { gradedPart } from '../../report/graded-part.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import { refuseHiddenIn } from '../../round/plan/scenarios/refuse-hidden.ts';
import { type LoadedConfig, type LoadedScenarios, usualParts } from '../../runner/config/load-config.ts';
import { withStaffScenarios } from '../config/staff-scenarios.ts';
import { findSolutions } from '../trials/find-solutions.ts';
import { tryLocally } from '../trials/try-locally.ts';
import type { OnTrial } from '../trials/try-solution.ts';
import type { Elsewhere } from './refuse-giveaways.ts';

/**
 * Checks a lab under the staff's config, and returns its files of tests that students get, with what they must not get.
 *
 * @param folder the real path of the lab.
 * @param workspace the student's folder, whose config says nothing about the lab.
 * @throws LabsError if that config hides a test of `lab.ts`, or if the solution does not pass.
 */
export async function checkBeforeHandout(
  folder: string,
  { configPath, onTrial }: { configPath?: string | undefined; onTrial: OnTrial },
  workspace?: string,
): Promise<{ given: LoadedScenarios[]; elsewhere: Elsewhere }> {
  const config = withStaffScenarios(configOf(folder, configPath, workspace));
  const { scenarioFiles = [], course } = config;
  const own = scenarioFiles.filter(({ labFolder }) => labFolder === folder);
  const given = own.slice(0, 1);
  refuseHiddenIn(given, scenarioFiles);
  const parts = usualParts(config).filter(
    (id) =>
      testsOf(course, id).some(({ entry }) => entry.name === own[0]?.lab?.name) &&
      gradedPart(id, config).tests.length > 0,
  );
  const solutions = parts.length > 0 ? findSolutions(undefined, config) : [];
  if (parts.length > 0) await tryLocally(solutions, parts, config, onTrial);
  const folders = solutions.flatMap(({ path, testIds }) =>
    testIds === undefined && statSync(path).isDirectory() ? path : [],
  );
  const hidden = own.flatMap(({ inputs }) => inputs).filter((path) => !given[0]?.inputs.includes(path));
  return { given, elsewhere: { solutions: folders, hidden } };
}

/** Without a config that names the lab, it has the usual settings. */
function configOf(folder: string, path: string | undefined, workspace: string | undefined): LoadedConfig {
  const hasLab = ({ scenarioFiles = [] }: LoadedConfig) => scenarioFiles.some(({ labFolder }) => labFolder === folder);
  const isOfStaff = (place: string) => workspace === undefined || isOutside(workspace, realPath(place));
  for (const cwd of path === undefined ? [process.cwd(), folder].filter(isOfStaff) : [process.cwd()]) {
    const config = openConfig({ cwd, path, skipsOurs: true });
    if (hasLab(config)) return config;
  }
  if (path === undefined) return openConfig({ path: null, labs: [folder], origins: { submissions: [] } });
  throw new LabsError('bad-option', `${shownPath(resolve(path))} does not name the lab ${shownPath(folder)}`, {
    hint: `--config expects the config with which you will grade, whose "labs" has the folder ${basename(folder)}`,
  });
}
