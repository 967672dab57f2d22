import { LabsError, orError } from '../base/errors.ts';
import { groupsOf, uniqueBy } from '../base/group-by.ts';
import { type Course, testsOf } from '../labs/courses/course.ts';
import { COURSES } from '../labs/courses/registry.ts';
import { CONTRACTS } from '../labs/registry.ts';
import { withScenarios } from '../scenarios/with-scenarios.ts';
import type { ScenarioFile } from '../testkit/lab-test/user-scenario.ts';
import { partsCalled, testsCalled } from './names.ts';
import { requiredPoints } from './resolve-config.ts';
import type { Config } from './schema.ts';

/** @throws LabsError if the name of a lecturer's lab or part would mean two things in a course. */
export function refuseClashes(course: Course, files: readonly ScenarioFile[]): void {
  const labs = uniqueBy(files, ({ lab }) => lab);
  for (const [place, { lab }] of labs.entries()) {
    if (lab === undefined) continue;
    const isOurs = CONTRACTS.some(({ name }) => name === lab.name) || COURSES.some((each) => isTaken(each, lab.name));
    const before = withScenarios(course, labs.slice(0, place));
    if (isOurs || isTaken(before, lab.name))
      throw clash(
        `the lab '${lab.name}' has the name of ${isOurs ? 'one of our labs' : 'another lab or part'}`,
        'name',
      );
    const part = Object.keys(lab.parts).find((key) => isTaken(before, key));
    if (part !== undefined)
      throw clash(`the part '${part}' of the lab '${lab.name}' has the name of another part or lab`, 'parts');
  }
}

function isTaken(course: Course, name: string): boolean {
  return name === 'all' || partsCalled(course, name).length > 0;
}

function clash(message: string, key: string): LabsError {
  return new LabsError('bad-lab', message, { hint: `rename it under \`${key}\` in its lab.ts` });
}

/** A student's copy of a lab has only one file, and lacks the tests of `hidden.ts`, to which the config may give points. */
export function withoutAbsentTests(
  parts: Config['parts'],
  course: Course,
  files: readonly ScenarioFile[],
): Config['parts'] {
  const copies = groupsOf(files, ({ lab }) => lab).flatMap(([{ lab }, hidden]) => (hidden ? [] : lab?.name));
  const present = Object.entries(parts).map(([key, part]) => {
    const [called] = partsCalled(course, key);
    if (!called || !testsOf(course, called.id).some(({ entry }) => copies.includes(entry.name))) return [key, part];
    const exists = (name: string): boolean => !(orError(() => testsCalled(course, [name])) instanceof LabsError);
    const tests = Object.fromEntries(Object.entries(part.tests).filter(([name]) => exists(name)));
    const optional = part.optional.filter(exists);
    return [key, { ...part, tests, optional, points: requiredPoints({ tests, optional }) }];
  });
  return Object.fromEntries(present);
}
