import { statSync } from 'node:fs';
import { LabsError } from '../../../base/errors.ts';
import { uniqueBy } from '../../../base/group-by.ts';
import { shownPath } from '../../../base/paths.ts';
import { suggest } from '../../../base/suggest.ts';
import { originalCourse } from '../../../labs/courses/course.ts';
import type { ListedTest, ResolvedHandout } from '../../../runner/config/handout-reader.ts';
import { listProblems, type Problem, requiredPoints } from '../../../runner/config/resolve-config.ts';
import type { Config } from '../../../runner/config/schema.ts';
import { partOf } from '../../../testkit/lab-test/lab-test.ts';
import { functionOf, type Original } from '../../../testkit/lab-test/original.ts';
import type { TestBuild } from './compiled-files.ts';
import { isBuilt, listTests, nameTests, usualPart } from './list-tests.ts';

/** The place of a test in the config. */
interface Placed {
  part: string;
  points: number;
  isOptional: boolean;
}

/** The tests that a name in the config means. A name that means none is reported. */
type FindTests = (path: Problem['path'], name: string, part?: string) => ListedTest[];

const PART_ID = /^(?!all$)[a-z\d][\w.-]{0,63}$/i;
/** Go's name of a subtest has no blanks. */
const SUBTEST = /^((?:[^*]*?\/)??Test[^/*]*)\/([^*\s]+)$/;

/**
 * Makes a course of the tests in a folder, with the config's parts and points. A test that the config does not name is worth
 * one point, in its usual part.
 *
 * @param mayLackTests true if the config may name tests that this folder does not have.
 * @throws LabsError if the folder has no tests.
 */
export function resolveHandout(
  config: Config,
  folder: string,
  { build, mayLackTests }: { build: TestBuild; mayLackTests: boolean },
): ResolvedHandout {
  const all = listTests(folder, build);
  const listed = withSubtests(all.filter(isBuilt), config.parts);
  if (listed.length === 0) throw noTests(folder);
  const problems: Problem[] = [];
  const report = (path: Problem['path'], message: string) => problems.push({ path, message, changesScores: true });
  const find: FindTests = (path, name, part) => {
    const matching = testsMatching(listed, name, part);
    // A wide pattern gives no points to a test that is left out.
    const usual = matching.filter(
      ({ leftOut }) => leftOut === undefined || (leftOut === 'plugins' && part === undefined),
    );
    const found = usual.length > 0 ? usual : matching;
    const names = () => [...new Set(listed.map((test) => (name.endsWith('.go') ? test.file : test.name)))];
    const advice = () =>
      /(^|\/)Test.*\/.*[*\s]/.test(name) ? 'name each subtest as `go test -v` prints it' : suggest(name, names());
    if (found.length === 0 && !mayLackTests) report(path, `the handout has no test '${name}'; ${advice()}`);
    return found;
  };
  const placed = placeTests(config.parts, find, report);
  const namedHidden = config.hidden?.flatMap((name, i) => find(['hidden', i], name)) ?? [];
  // The subtests of a function share its code and its process, so they are hidden together.
  const hidden = new Set(listed.filter((test) => namedHidden.some((other) => isSameFunction(test, other))));
  for (const [i, name] of Array.isArray(config.realClock) ? config.realClock.entries() : [])
    if (!listed.some((test) => test.package === name)) find(['realClock', i], name);
  const onRequest = requestable(listed, placed, config);
  const isUsual = (test: ListedTest) => test.leftOut === undefined || placed.has(test);
  const graded = listed.filter((test) => isUsual(test) || onRequest.includes(test));
  if (graded.length === 0) throw noTests(folder);
  const spelled = (id: string) => Object.keys(config.parts).find((key) => key.toLowerCase() === id.toLowerCase()) ?? id;
  const named = [...nameTests(graded, (test) => placed.get(test)?.part ?? spelled(usualPart(test)))];
  const parts: Config['parts'] = {};
  const isSound = problems.length === 0 && !mayLackTests;
  for (const [key, part] of Object.entries(config.parts)) {
    const own = named.filter(([, { id }]) => partOf(id) === key);
    const tests = Object.fromEntries(own.map(([test, { id }]) => [id, placed.get(test)?.points ?? 1]));
    const optional = own.flatMap(([test, { id }]) => (placed.get(test)?.isOptional ? id : []));
    const points = requiredPoints({ tests, optional });
    const others = own.flatMap(([test]) => (placed.has(test) ? [] : test.name));
    const aside = others.length === 0 ? '' : `, with one point for each that it does not list: ${others.join(', ')}`;
    if (isSound && Math.abs(points - part.points) > 1e-9)
      report(['parts', key, 'points'], `the part has ${part.points} points, but its tests add up to ${points}${aside}`);
    if (own.length > 0) parts[key] = { ...part, tests, optional, points };
  }
  const originals = named.map(
    ([test, original]): Original => ({
      ...original,
      ...(hidden.has(test) && { isHidden: true }),
      ...settingsOf(test, original, { ...config, machine: build.machine }),
      ...(onRequest.includes(test) && { needsPlugins: true }),
    }),
  );
  // The parts are in the order of the config if it has them all, and otherwise in that of their names.
  const order = [...new Set([...Object.keys(config.parts), ...originals.map(({ id }) => partOf(id))])];
  if (order.length > Object.keys(config.parts).length)
    order.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  originals.sort((a, b) => order.indexOf(partOf(a.id)) - order.indexOf(partOf(b.id)));
  const course = originalCourse(originals);
  return {
    folder,
    course,
    originals,
    hiddenFiles: [...new Set([...hidden].map(({ file }) => file))].sort(),
    leftOut: all.filter((test) => (graded.some(isUsual) ? !isUsual(test) : !graded.includes(test))),
    parts,
    problems: [...problems, ...(isSound ? listProblems(config, course) : [])],
  };
}

/** Replaces each function by those of its subtests to which the config gives points. Only a run can tell which there are. */
function withSubtests(functions: readonly ListedTest[], parts: Config['parts']): ListedTest[] {
  const named = Object.entries(parts).flatMap(([part, { tests }]) =>
    Object.keys(tests).flatMap((name) => {
      const [, parent, subtest] = SUBTEST.exec(name) ?? [];
      if (parent === undefined || testsMatching(functions, name, part).length > 0) return [];
      return testsMatching(functions, parent, part).map((test) => ({ ...test, name: `${test.name}/${subtest}` }));
    }),
  );
  return functions.flatMap((test) => {
    const own = named.filter((subtest) => isSameFunction(subtest, test));
    return own.length === 0 ? test : uniqueBy(own, ({ name }) => name);
  });
}

function isSameFunction(a: ListedTest, b: ListedTest): boolean {
  return a.file === b.file && functionOf(a.name) === functionOf(b.name);
}

/** The fields of an original that say how it runs. */
export function settingsOf(
  test: ListedTest,
  { id }: Original,
  { timeoutS, realClock, machine }: Pick<Config, 'timeoutS' | 'realClock' | 'machine'>,
): Partial<Original> {
  const hasRealClock = Array.isArray(realClock)
    ? realClock.some((name) => name === test.package || testsMatching([test], name, partOf(id)).length > 0)
    : realClock;
  return {
    ...(timeoutS && { timeoutS }),
    ...(machine === 'native' && { machine, ...(hasRealClock && { hasRealClock }) }),
  };
}

/** The tests of MapReduce, as a part of their own. None if the config has chosen among them, or has another use for that part. */
function requestable(listed: readonly ListedTest[], placed: Map<ListedTest, Placed>, { parts }: Config): ListedTest[] {
  const own = listed.filter(({ leftOut }) => leftOut === 'plugins');
  return own.some((test) => placed.has(test) || usualPart(test) in parts) ? [] : own;
}

function placeTests(
  parts: Config['parts'],
  find: FindTests,
  report: (path: Problem['path'], message: string) => void,
): Map<ListedTest, Placed> {
  const [byName, byPattern] = [new Map<ListedTest, Placed>(), new Map<ListedTest, Placed>()];
  for (const [part, { tests, optional }] of Object.entries(parts)) {
    if (!PART_ID.test(part))
      report(
        ['parts', part],
        `expected an id of letters, digits, - and _, such as lab1, and not all, but got '${part}'`,
      );
    const bonus = optional.flatMap((name, i) => find(['parts', part, 'optional', i], name, part));
    for (const [name, points] of Object.entries(tests)) {
      const path = ['parts', part, 'tests', name];
      const placed = /\*|\.go$/.test(name) ? byPattern : byName;
      const found = find(path, name, part);
      const fullNames = new Set(found.map((test) => `${test.package}/${test.name}`));
      if (placed === byName && fullNames.size > 1)
        report(path, `'${name}' is the name of ${fullNames.size} tests; choose one of ${[...fullNames].join(', ')}`);
      const twice = found.find((test) => placed.has(test));
      if (twice !== undefined) report(path, `the test ${twice.name} is listed twice`);
      for (const test of found) placed.set(test, { part, points, isOptional: bonus.includes(test) });
    }
    const unlisted = bonus.find((test) => (byName.get(test) ?? byPattern.get(test))?.part !== part);
    if (unlisted !== undefined) report(['parts', part, 'optional'], `the part's tests do not list ${unlisted.name}`);
  }
  return new Map([...byPattern, ...byName]);
}

/** @param pattern a function or a file, with any number of the folders above it, or an id. `*` matches any text. */
function testsMatching(listed: readonly ListedTest[], pattern: string, part: string | undefined): ListedTest[] {
  const escaped = pattern.replace(/^\.\//, '').replaceAll(/[$()+.?[\\\]^{|}]/g, '\\$&');
  const end = new RegExp(`(^|/)${escaped.replaceAll('**/', '').replaceAll(/\*+/g, '.*')}$`);
  const pathsOf = (test: ListedTest) =>
    pattern.endsWith('.go')
      ? [test.file]
      : [test.package, usualPart(test)].flatMap((above) => [
          `${above}/${test.name}`,
          `${above}/${functionOf(test.name)}`,
        ]);
  const found = listed.filter((test) => pathsOf(test).some((path) => end.test(path)));
  if (found.length === 0 && pattern.startsWith(`${part}/`))
    return testsMatching(listed, pattern.slice(`${part}/`.length).replace(/\.(?=Test)/, '/'), undefined);
  return found;
}

function noTests(folder: string): LabsError {
  const isFolder = statSync(folder, { throwIfNoEntry: false })?.isDirectory();
  return new LabsError(
    'no-handout',
    `the handout ${shownPath(folder)} ${isFolder ? 'has no Go tests to run' : 'is not a folder'}`,
    {
      hint: 'expected the folder that students start from, with test functions in files named *_test.go',
    },
  );
}
