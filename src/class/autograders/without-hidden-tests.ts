import { LabsError } from '../../base/errors.ts';
import { listIds, listNames } from '../../base/first-names.ts';
import { gradedPart } from '../../report/graded-part.ts';
import { refuseHiddenIn } from '../../round/plan/scenarios/refuse-hidden.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { requiredPoints } from '../../runner/config/resolve-config.ts';
import { sumPoints } from '../../runner/verdict/points.ts';
import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import type { AutograderSettings } from './autograder-settings.ts';
import { filesToCarry } from './carry-scenarios.ts';

const PUBLIC = 'students can read this autograder';

/**
 * The settings of an autograder that students can read. A warning names the hidden tests that it lacks, and their points.
 *
 * @throws LabsError if a hidden test cannot be separated from a public one, or if no test is left.
 */
export function withoutHiddenTests(settings: AutograderSettings): AutograderSettings {
  const { handout, course, scenarioFiles = [] } = settings.config;
  if (handout?.hiddenFiles.length) {
    throw new LabsError(
      'hidden-test',
      `${PUBLIC}, but the handout has hidden tests in ${listNames(handout.hiddenFiles)}`,
      {
        hint: 'name a --config without "hidden", whose handout lacks these tests; `labs grade` gives the final grades',
      },
    );
  }
  const hiddenIds = course.tests.filter(isHidden).map(({ id }) => id);
  const config = withoutTests(settings.config, hiddenIds);
  const parts = settings.parts.filter((id) => gradedPart(id, config).tests.length > 0);
  refuseHiddenIn(filesToCarry(config, parts), scenarioFiles);
  const all = settings.parts.flatMap((id) => gradedPart(id, settings.config).tests);
  const leftOut = all.filter(({ id }) => hiddenIds.includes(id));
  if (leftOut.length === 0) return { ...settings, config };
  const [lost, total] = [leftOut, all].map((tests) => sumPoints(tests.map(({ points }) => points)));
  const message = `${PUBLIC}, so it leaves out the hidden tests, which have ${lost} of the ${total} points: ${listIds(leftOut)}`;
  const hint = 'run `labs grade` for the final grades';
  if (parts.length === 0) throw new LabsError('no-points', `${message}; no test is left`, { hint });
  return { ...settings, config, parts, warnings: [...settings.warnings, `${message}; ${hint}`] };
}

function withoutTests(config: LoadedConfig, ids: readonly string[]): LoadedConfig {
  const isKept = (id: string): boolean => !ids.includes(id);
  const parts = Object.entries(config.parts).map(([id, part]) => {
    const tests = Object.fromEntries(Object.entries(part.tests).filter(([test]) => isKept(test)));
    const optional = part.optional.filter(isKept);
    return [id, { ...part, tests, optional, points: requiredPoints({ tests, optional }) }];
  });
  const course = { ...config.course, tests: config.course.tests.filter(({ id }) => isKept(id)) };
  return { ...config, course, parts: Object.fromEntries(parts) };
}
