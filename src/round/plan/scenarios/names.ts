import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { listNames } from '../../../base/first-names.ts';
import { realPath, shownPath } from '../../../base/paths.ts';
import { shownLine } from '../../../base/shown-text.ts';
import type { LoadedConfig } from '../../../runner/config/load-config.ts';
import { partsCalled, testsOfPackage } from '../../../runner/config/names.ts';
import { SCENARIO_SUFFIX } from '../../../testkit/lab-test/user-scenario.ts';

/** Replaces each file or folder among the names of a command by the names of its scenarios. @throws LabsError if a file has none. */
export function expandScenarioFiles(names: readonly string[], config: LoadedConfig): string[] {
  return names.flatMap((name) => {
    const files = config.scenarioFiles?.filter(({ path }) => isNamedBy(name, path, config)) ?? [];
    if (files.length === 0 && !name.endsWith(SCENARIO_SUFFIX)) return name;
    const own = config.course.tests.flatMap(({ scenario }) =>
      scenario && files.some(({ script }) => script === scenario.script) ? scenario.name : [],
    );
    if (own.length > 0) return own;
    if (!existsSync(name)) throw new LabsError('unknown-test', `there is no file ${name}`);
    if (files.some(({ scenarios }) => scenarios.length > 0))
      throw new LabsError('unknown-test', `no scenario of ${name} runs in ${config.course.name}`);
    const hint = config.submittedScenarios?.includes(realPath(name))
      ? 'a submission’s scenarios do not count: to try them in the sandbox, run `labs test --host process` in their folder'
      : 'the file has to import labs/scenario and call scenario(), and must lie beside your code or in the folder scenarios';
    throw new LabsError('unknown-test', `${name} has no scenario that this command can run`, { hint });
  });
}

/** A folder such as `raft` means the lab, and `.` is too vague. */
function isNamedBy(name: string, file: string, { course }: LoadedConfig): boolean {
  if (file === realPath(name)) return true;
  if (dirname(file) !== realPath(name) || realPath(name) === realPath('.')) return false;
  return partsCalled(course, name).length + testsOfPackage(course, name).length === 0;
}

/** A sentence for each file that is missing or broken. */
export function skippedNotes(
  { skippedScenarios = [] }: Pick<LoadedConfig, 'skippedScenarios'>,
  subject: string = 'Scenarios',
): string[] {
  return skippedScenarios.map((reason) => `${subject} not run: ${shownLine(reason)}.`);
}

/** A sentence about the files that a command has not loaded; none if there are none. */
export function submittedNote(paths: readonly string[] = []): string[] {
  if (paths.length === 0) return [];
  const files = listNames(paths.map((path) => shownLine(shownPath(path))));
  return [
    `Scenarios not run, because they are not this workspace’s own: ${files}. To try them in the sandbox, run \`labs test --host process\` in their folder.`,
  ];
}
