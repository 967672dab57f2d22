import { LabsError, orError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { type Course, testsOf } from '../../labs/courses/course.ts';
import { COURSES, findCourse } from '../../labs/courses/registry.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { expandParts, findTest, goNamesIn, testsCalled } from './names.ts';
import type { Config } from './schema.ts';

type Parts = Config['parts'];
type Path = readonly (string | number)[];

/** Something in a config that does not do what it says. */
export interface Problem {
  path: Path;
  message: string;
  changesScores: boolean;
}

export interface ResolvedConfig {
  /** The parts and their tests under the course's ids. A name that means nothing stays as it was written. */
  parts: Parts;
  problems: Problem[];
}

/**
 * Resolves every name in a config as the command line does. A config that is right for another course may be used with
 * this one. Then the points that do not fit this course are left out, with a warning.
 *
 * @param ofCi the course in which `labs ci` looks up its parts, if that has further tests.
 */
export function resolveConfig(config: Config, course: Course, ofCi?: Course): ResolvedConfig {
  const here = resolveIn(config, course, ofCi);
  const own = config.course === undefined ? [course, ...COURSES.toReversed()] : [findCourse(config.course)];
  // A course that lacks one of these labs cannot be the one that was meant.
  const homes = own.filter(({ labs }) => labs.length === course.labs.length);
  if (errorCount(here) === 0 || homes.length === 0) return here;
  const tries = homes.map((home) => ({ home, ...resolveIn(config, home) }));
  const fitting = tries.find((each) => errorCount(each) === 0);
  if (fitting === undefined) {
    const hits = ({ home, parts }: (typeof tries)[number]) =>
      home.tests.filter(({ id }) => parts[partOf(id)]?.tests[id] !== undefined).length;
    return tries.reduce((best, each) => (hits(each) > hits(best) ? each : best));
  }
  const { home, parts } = fitting;
  const places = here.problems
    .filter(({ changesScores }) => changesScores)
    .map(({ path }) => path.slice(0, 2).join('.'));
  const remedy = config.course === undefined ? `; if the former is meant, add "course": "${home.id}"` : '';
  const message = `${[...new Set(places)].join(', ')}: ids of ${home.name} that ${course.name} lacks have no effect${remedy}`;
  return {
    parts: carriedOver(parts, home, course),
    problems: [{ path: [], message, changesScores: false }],
  };
}

function errorCount({ problems }: Pick<ResolvedConfig, 'problems'>): number {
  return problems.filter(({ changesScores }) => changesScores).length;
}

/** The parts of one course in another. A part whose number means another lab there gets no tests, so nobody grades it. */
function carriedOver(parts: Parts, from: Course, to: Course): Parts {
  const nameIn = (course: Course, id: string) => course.parts.find((part) => part.id === id)?.name;
  return Object.fromEntries(
    Object.entries(parts).map(([id, part]) => {
      const ids = nameIn(from, id) === nameIn(to, id) ? testsOf(to, id).map((test) => test.id) : [];
      const tests = Object.fromEntries(Object.entries(part.tests).filter(([test]) => ids.includes(test)));
      return [id, { ...part, tests, points: requiredPoints({ ...part, tests }) }];
    }),
  );
}

/** The sum of the points of a part's tests, without the optional ones. */
export function requiredPoints({ tests, optional }: Pick<Parts[string], 'tests' | 'optional'>): number {
  return Object.entries(tests).reduce((sum, [test, points]) => (optional.includes(test) ? sum : sum + points), 0);
}

function resolveIn(config: Config, course: Course, ofCi?: Course): ResolvedConfig {
  const names = new Names(course);
  const parts: Parts = {};
  for (const [key, part] of Object.entries(config.parts)) {
    const id = names.part(key, parts);
    parts[id ?? key] = id === undefined ? part : resolvePart(names, { key, id }, part);
  }
  for (const lab of Object.keys(config.entries)) names.lab(lab, config.entries);
  return { parts, problems: [...names.problems, ...listProblems(config, course, ofCi)] };
}

/** Checks the lists of parts. A command that needs one of them refuses it, and the others do not read it. */
export function listProblems(config: Config, course: Course, ofCi: Course = course): Problem[] {
  const names = new Names(course);
  names.list(['ci', 'parts'], config.ci.parts, (_, listed) => testsCalled(ofCi, listed));
  names.list(['grade', 'parts'], config.grade.parts, expandParts);
  for (const [id, { parts }] of Object.entries(config.assignments ?? {}))
    names.list(['assignments', id, 'parts'], parts, expandParts);
  return names.problems;
}

function resolvePart(names: Names, { key, id }: { key: string; id: string }, part: Parts[string]): Parts[string] {
  const errorsBefore = errorCount(names);
  const tests: Record<string, number> = {};
  for (const [name, points] of Object.entries(part.tests)) {
    const path = ['parts', key, 'tests', name];
    const test = names.test(path, name, { part: id, changesScores: points > 0 }) ?? name;
    if (Object.hasOwn(tests, test)) names.report(path, `the test ${test} is listed twice`, true);
    else tests[test] = points;
  }
  const optional = part.optional.map((name, i) => {
    const path = ['parts', key, 'optional', i];
    const test = names.test(path, name, { part: id, changesScores: part.tests[name] !== 0 });
    if (test !== undefined && !Object.hasOwn(tests, test))
      names.report(path, `'${name}' has no effect here, because the part's tests do not list it`, false);
    return test ?? name;
  });
  // Giving the points of both the part and its tests reveals typing errors.
  const sum = requiredPoints({ tests, optional });
  if (Math.abs(sum - part.points) > 1e-9 && errorCount(names) === errorsBefore)
    names.report(['parts', key, 'points'], `the part has ${part.points} points, but its tests add up to ${sum}`, true);
  names.list(['parts', key, 'requires'], part.requires, expandParts);
  return { ...part, tests, optional };
}

/** Looks names up in a course, and collects what is wrong with them. */
class Names {
  readonly problems: Problem[] = [];
  readonly #course: Course;

  constructor(course: Course) {
    this.#course = course;
  }

  report(path: Path, message: string, changesScores: boolean): undefined {
    this.problems.push({ path, message, changesScores });
  }

  /** The id of the one part that a key of `parts` names. */
  part(key: string, earlier: Parts): string | undefined {
    const path = ['parts', key];
    const ids = orError(() => expandParts(this.#course, [key]));
    if (ids instanceof LabsError) return this.report(path, `${ids.message}; ${ids.hint}`, true);
    const [id = ''] = ids;
    if (ids.length > 1)
      return this.report(path, `'${key}' names the parts ${ids.join(', ')}; list each by itself`, true);
    return Object.hasOwn(earlier, id) ? this.report(path, `the part ${id} is listed twice`, true) : id;
  }

  /** The id of a test that can have points in a part. */
  test(
    path: Path,
    name: string,
    { part, changesScores }: { part: string; changesScores: boolean },
  ): string | undefined {
    const course = this.#course;
    const ids = testsOf(course, part).map(({ id }) => id);
    if (ids.includes(name)) return name;
    const refuse = (message: string) => this.report(path, message, changesScores);
    const test = orError(() => findTest(course, name));
    if (test instanceof LabsError) {
      const isSection = course.tests.some(({ courseName }) => courseName === name);
      return refuse(
        `${test.message}; ${isSection ? test.hint : suggest(name.includes('/') ? name : `${part}/${name}`, ids)}`,
      );
    }
    if (partOf(test.id) !== part) return refuse(`'${name}' is a test of part ${partOf(test.id)}; list it there`);
    if (!ids.includes(test.id)) return refuse(`'${name}' is never graded, so it cannot have points; remove it`);
    if (![test.name, ...goNamesIn(course)(test)].includes(name))
      this.report(path, `'${name}' is taken to mean ${test.id}; write that instead`, false);
    return test.id;
  }

  /** Checks a key of `entries`. It has to be exact, because it is also read from submissions, where no course is known. */
  lab(key: string, entries: Config['entries']): void {
    const labsOf = (tests: Course['tests']) => [...new Set(tests.map(({ entry }) => entry.name))];
    const labs = labsOf(this.#course.tests);
    if (labs.includes(key)) return;
    const tests = orError(() => testsCalled(this.#course, [key]));
    const meant = tests instanceof LabsError ? [] : labsOf(tests).filter((lab) => !Object.hasOwn(entries, lab));
    const isLeftOver =
      meant.length === 0 &&
      COURSES.some(({ tests }) => tests.some(({ entry }) => entry.name === key || entry.standalone?.workload === key));
    const hint = isLeftOver ? 'the key has no effect' : suggest(meant[0] ?? key, labs);
    this.report(['entries', key], `there is no lab '${key}' in ${this.#course.name}; ${hint}`, !isLeftOver);
  }

  list(path: Path, names: readonly string[] = [], resolve: (course: Course, names: string[]) => unknown): void {
    for (const [i, name] of names.entries()) {
      const found = orError(() => resolve(this.#course, [name]));
      if (found instanceof LabsError) this.report([...path, i], `${found.message}; ${found.hint}`, false);
    }
  }
}
