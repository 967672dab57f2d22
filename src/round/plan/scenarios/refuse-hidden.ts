import { LabsError } from '../../../base/errors.ts';
import { shownPath } from '../../../base/paths.ts';
import { shownLine } from '../../../base/shown-text.ts';
import type { LoadedScenarios } from '../../../runner/config/load-config.ts';

/**
 * Checks files that students are going to get.
 *
 * @param all the files of the staff's config.
 * @throws LabsError if one of them has a hidden test, or imports a file with one.
 */
export function refuseHiddenIn(given: readonly LoadedScenarios[], all: readonly LoadedScenarios[]): void {
  for (const file of given) {
    const own = file.scenarios.find(({ isHidden }) => isHidden);
    if (own !== undefined) {
      const message = `${own.at.file}:${own.at.line}: the config hides ${own.name}, but students would get this file`;
      const place = file.labFolder === undefined ? 'a file with only hidden tests' : 'the lab’s hidden.ts';
      throw new LabsError('hidden-test', shownLine(message), {
        hint: `move the test to ${place}, or remove it from "hidden"`,
      });
    }
    const imported = all.find(
      ({ path, scenarios }) => file.inputs.includes(path) && scenarios.some(({ isHidden }) => isHidden),
    );
    if (imported === undefined) continue;
    const message = `students would get ${shownPath(file.path)}, which imports the hidden tests in ${shownPath(imported.path)}`;
    throw new LabsError('hidden-test', shownLine(message), { hint: 'move what both files need into a third one' });
  }
}
