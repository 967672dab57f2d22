import { LabsError, orError } from '../../base/errors.ts';
import { groupsOf, uniqueBy } from '../../base/group-by.ts';
import { shownText } from '../../base/shown-text.ts';
import type { Course } from '../../labs/courses/course.ts';
import { COURSES } from '../../labs/courses/registry.ts';
import { CONTRACTS, PARTS } from '../../labs/registry.ts';
import { withScenarios } from '../../scenarios/with-scenarios.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { lineOfKey, type ScenarioFile } from '../../testkit/lab-test/user-scenario.ts';
import { partsCalled, testsCalled } from './names.ts';
import { requiredPoints } from './resolve-config.ts';
import type { Config } from './schema.ts';

/** @throws LabsError if the name of a lecturer's lab or part would mean two things in a course. */
export function refuseClashes(course: Course, files: readonly ScenarioFile[]): void {
  const labs = uniqueBy(files, ({ lab }) => lab);
  for (const [place, { lab, script }] of labs.entries()) {
    if (lab === undefined) continue;
    const clash = (keys: string[], message: string, hint: string): LabsError => {
      const at = script.lines[(lineOfKey(script, keys) ?? 0) - 1];
      const placed = at ? `${at.file}:${at.line}:${at.column}: ${message}\n    ${at.text}` : message;
      return new LabsError('bad-lab', shownText(placed), { hint });
    };
    if (isOurs(lab.name)) {
      const hint = `choose another name, such as 'my-${lab.name}'; ours are ${ourNames().join(', ')}`;
      throw clash(['name'], `the lab '${lab.name}' has the name of one of our labs`, hint);
    }
    const before = withScenarios(course, labs.slice(0, place));
    if (isTaken(before, lab.name))
      throw clash(['name'], `the lab '${lab.name}' has the name of another lab or part`, 'choose another name');
    const part = Object.keys(lab.parts).find((key) => isTaken(before, key));
    if (part === undefined) continue;
    const message = `the part '${part}' of the lab '${lab.name}' has the name of another part or lab`;
    throw clash(['parts', part], message, 'choose another name');
  }
}

/** Tells whether a word names one of our labs or parts on the command line, or begins the ids of our rules. */
function isOurs(word: string): boolean {
  return CONTRACTS.some(({ name }) => name === word) || COURSES.some((course) => isTaken(course, word));
}

function ourNames(): string[] {
  const words = [...CONTRACTS, ...PARTS].flatMap(({ name }) => name.split('/'));
  return [...new Set(['all', ...words])].filter(isOurs).sort();
}

function isTaken(course: Course, name: string): boolean {
  return name === 'all' || partsCalled(course, name).length > 0;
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
    if (!called || !copies.includes(partOf(called.name))) return [key, part];
    const exists = (name: string): boolean => !(orError(() => testsCalled(course, [name])) instanceof LabsError);
    const tests = Object.fromEntries(Object.entries(part.tests).filter(([name]) => exists(name)));
    const optional = part.optional.filter(exists);
    return [key, { ...part, tests, optional, points: requiredPoints({ tests, optional }) }];
  });
  return Object.fromEntries(present);
}
