import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { type Course, type Part, testsOf } from '../../labs/courses/course.ts';
import { COURSES } from '../../labs/courses/registry.ts';
import { goNames, type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';

/**
 * The tests that people mean by names of parts, of Go packages and of tests.
 *
 * @throws LabsError for a part or test that does not exist.
 */
export function testsCalled(course: Course, names: readonly string[]): LabTest[] {
  const whole: string[] = [];
  const single: LabTest[] = [];
  for (const name of names) {
    const ofPackage = testsOfPackage(course, name);
    if (partsCalled(course, name).length > 0) whole.push(name);
    else if (ofPackage.length > 0) single.push(...ofPackage);
    else if (SOURCE_FILE.test(name)) throw sourceFileError(course, name);
    else if (name.startsWith('Test') || name.includes('/')) single.push(...testsNamed(course, name));
    else whole.push(name);
  }
  return [...new Set([...expandParts(course, whole).flatMap((part) => testsOf(course, part)), ...single])];
}

const SOURCE_FILE = /(?<!\.scenario)\.(go|[cm]?[jt]s)$/;

/** Other test runners take files. The file's name, or else its nearest folder, usually tells the lab. */
function sourceFileError(course: Course, path: string): LabsError {
  const lab = path
    .split(/[/\\._]/)
    .findLast((word) => partsCalled(course, word).length > 0 || testsOfPackage(course, word).length > 0);
  return new LabsError('unknown-part', `expected a part, a lab or a test, but got the file '${path}'`, {
    hint:
      lab === undefined
        ? '`labs test` tests all parts that you have started'
        : `to test that lab, run \`labs test ${lab}\``,
  });
}

/** The tests of a package of the hand-out, or of a target of its Makefile: `./raft1`, `lock1`, `mr`. */
export function testsOfPackage({ tests }: Course, name: string): LabTest[] {
  // Since 2025 some packages and some targets end with a 1, and not the same ones.
  const stem = (text: string) => text.replace(/^\.\/(.*\/(?=.))?|1?\/?$/g, '');
  const wanted = [stem(name), stem(name).replace('shardmaster', 'shardctrler')];
  return tests.filter(({ entry }) =>
    [entry.name, entry.go?.until2024?.folder].some((own) => own && wanted.includes(stem(own))),
  );
}

/**
 * @param names parts or labs, by number or in words, or `all`. One text may hold several names separated by commas.
 * @returns the course's numbers of the parts.
 * @throws LabsError for a part that does not exist.
 */
export function expandParts(course: Course, names: readonly string[]): string[] {
  const wanted = new Set<string>();
  for (const name of names.flatMap((text) => text.split(',')).map((text) => text.trim())) {
    const parts = partsCalled(course, name);
    if (parts.length === 0) throw unknownPart(course, name);
    for (const { id } of parts) wanted.add(id);
  }
  return course.parts.map(({ id }) => id).filter((id) => wanted.has(id));
}

/** The parts that people mean by `3B`, `raft/log`, a whole lab (`3`, `lab3`, `raft`) or `all`. */
export function partsCalled({ parts }: Course, text: string): readonly Part[] {
  const called = text.toLowerCase().replace(/^lab[ -]?(?=\d)/, '');
  if (called === 'all') return parts.filter(({ isOnRequest }) => !isOnRequest);
  const exact = parts.filter(
    ({ id, name }) => [id.toLowerCase(), name].includes(called) || name === text.toLowerCase(),
  );
  if (exact.length > 0) return exact;
  return parts.filter(
    ({ id, name }) => name.startsWith(`${called}/`) || (/^\d$/.test(called) && id.startsWith(called)),
  );
}

/** Tells whether a name of the command line means a single test, and no part or list of parts. */
export function namesOneTest(course: Course, name: string): boolean {
  return /^Test|\w\/\w/.test(name) && partsCalled(course, name.split(',')[0] ?? '').length === 0;
}

function unknownPart(course: Course, text: string): LabsError {
  const { name: year, parts } = course;
  const test = course.tests.find(({ id, name }) => [id, name].includes(text));
  if (test !== undefined)
    return new LabsError('unknown-part', `expected a part, but got the test '${text}'`, {
      hint: `name its whole part, ${partOf(test.id)}`,
    });
  const elsewhere = new Set(COURSES.flatMap((each) => partsCalled(each, text)).map(({ name }) => name));
  const meant = parts.filter(({ name }) => elsewhere.has(name)).map(({ id }) => id);
  const known = parts.map(({ id, name }) => (/^\d/.test(text) ? id : name));
  return new LabsError('unknown-part', `there is no part '${text}' in ${year}`, {
    hint:
      meant.length > 0
        ? `this course calls it ${meant.join(', ')}`
        : (namesakesHint(course, text) ?? suggest(text, [...known, 'all'])),
  });
}

/** The hint for a test's id with a wrong part, or without one; undefined if no part has such a test. */
function namesakesHint({ tests }: Course, text: string): string | undefined {
  const end = `/${text.slice(text.lastIndexOf('/') + 1)}`;
  const ids = tests.map(({ id }) => id).filter((id) => id.endsWith(end));
  return ids.length === 0 ? undefined : `did you mean the test ${ids.join(' or ')}?`;
}

/**
 * @param id a test's id, its name, or its name in the hand-out: `3B/backup`, `raft/log/backup`, `TestBackup3B`.
 * @throws LabsError when the test does not exist, or the name stands for several.
 */
export function findTest(course: Course, id: string): LabTest {
  const tests = testsNamed(course, id);
  if (tests.length > 1) throw ambiguous(id, tests);
  return known(tests[0], `test ${id}`);
}

/** One test, or the sections of one test of the hand-out. @throws LabsError for any other name. */
function testsNamed(course: Course, id: string): LabTest[] {
  const { tests, fuzzTests, unlisted = [], makeTest } = course;
  const wanted = plain(id);
  const test =
    // Grades look up thousands of ids as they are.
    tests.find((candidate) => candidate.id === id) ??
    unlisted.find((candidate) => candidate.id === id) ??
    makeTest?.(id) ??
    [...tests, ...fuzzTests, ...unlisted].find(({ id, name }) => [plain(id), plain(name)].includes(wanted));
  if (test !== undefined) return [test];
  const namesOf = goNamesIn(course);
  const named = tests.filter((candidate) => namesOf(candidate).map(plain).includes(wanted));
  const originals = new Set(named.map(({ id, entry, courseName = id }) => `${entry.name} ${courseName}`));
  if (originals.size > 1) throw ambiguous(id, named);
  if (named.length > 0) return named;
  // The staff's config may have put a test into another part.
  const [name, folder] = id.split(/[/.]/).reverse();
  const namesakes = [...tests, ...unlisted].filter(({ original }) => original !== undefined && original.name === name);
  const inFolder = namesakes.filter(({ entry }) => entry.name.endsWith(`/${folder}`));
  const own = inFolder.length > 0 ? inFolder : namesakes;
  if (own.length > 1) throw ambiguous(id, own);
  if (own.length > 0) return own;
  const part = /\d[A-D]?$/.exec(id)?.[0] ?? partOf(id);
  const sameParts = tests.filter(({ id, name }) => [partOf(id), partOf(name)].includes(part));
  throw new LabsError('unknown-test', `there is no test '${id}'`, {
    hint:
      namesakesHint(course, id) ??
      suggest(
        id,
        (sameParts.length > 0 ? sameParts : tests).map((candidate) => candidate.id),
      ),
  });
}

function ambiguous(name: string, tests: readonly LabTest[]): LabsError {
  return new LabsError('unknown-test', `'${name}' is the name of ${tests.length} tests`, {
    hint: `choose one of ${tests.map(({ id }) => id).join(', ')}`,
  });
}

function plain(name: string): string {
  return name.replaceAll(/[^a-z0-9/]/gi, '').toLowerCase();
}

/**
 * The names in Go's style by which people can choose a test. A name that the handout gives to another test is not among
 * them, and an extra test takes none from the course's tests: `TestUnreliable1` is no name of `1/unreliable`.
 */
export function goNamesIn({ tests }: Course): (test: LabTest) => string[] {
  const ofCourse = tests.filter(({ isExtra }) => !isExtra);
  const exact = ofCourse.flatMap(({ courseName }) => courseName ?? []);
  const loose = [...exact, ...ofCourse.flatMap(goNames)];
  return (test) => [
    ...(test.courseName === undefined ? [] : [test.courseName]),
    ...goNames(test).filter((name) => !(test.isExtra ? loose : exact).includes(name)),
  ];
}
