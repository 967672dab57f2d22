import { join } from 'node:path';
import { expect, test } from 'vitest';
import { staffConfig } from '../../../../src/class/config/staff-config.ts';
import { withStaffScenarios } from '../../../../src/class/config/staff-scenarios.ts';
import { entriesOf } from '../../../../src/labs/courses/course.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { openConfig } from '../../../../src/round/plan/open-config.ts';
import { isHidden } from '../../../../src/testkit/lab-test/lab-test.ts';
import { folderWith } from '../../../cli/labs.ts';
import { writeFiles } from '../../../hand-ins.ts';
import { LAB_TS, labConfig, PUBLIC_FILES, STAFF_FILES, STUB, tally } from '../../../tiny-lab.ts';

const staff = folderWith(STAFF_FILES);

function open(keys, cwd = staff, request = {}) {
  writeFiles(cwd, { 'grading.config.json': labConfig(keys) });
  return openConfig({ cwd, origins: { submissions: [] }, ...request });
}

const POINTS = { crashes: { points: 30, tests: { 'crashes/restart': 10, 'crashes/twice': 20 } } };

test('a lab is the whole course, or follows the parts of a year', () => {
  expect(open({})).toMatchObject({
    title: 'A running total',
    parts: { adding: { points: 2 }, crashes: { points: 7 } },
  });
  const ids = open({ course: '2026' }).course.parts.map(({ id }) => id);
  expect([ids[0], ...ids.slice(-2)]).toEqual(['1', 'adding', 'crashes']);
});

test('every key of the config knows the lab’s names', () => {
  const config = open({
    parts: POINTS,
    ci: { parts: ['tally/adding'] },
    assignments: { one: { parts: ['tally'], deadline: '2026-10-01T23:59:00Z' } },
    entries: { tally: 'mine.ts' },
    waive: ['tally.never-negative'],
    hidden: ['adding/*'],
  });
  expect([config.warnings, config.parts.crashes.points]).toEqual([[], 30]);
  expect(config.course.tests.filter(isHidden).map(({ id }) => id)).toEqual(['adding/two-numbers', 'crashes/twice']);
});

test('the staff’s config fits a student’s copy, but grading needs the hidden tests that it names', () => {
  const copy = folderWith(PUBLIC_FILES);
  expect(open({ parts: POINTS }, copy, { mayLackHidden: true }).parts.crashes.points).toBe(10);
  expect(() => open({ parts: POINTS }, copy)).toThrow("there is no test 'crashes/twice'");
});

test.for([
  [{ labs: ['absent'] }, 'there is no'],
  [{ labs: ['lab', 'lab'] }, "the lab 'tally' has the name of another lab"],
  [{ handout: 'go' }, '"labs", which cannot be combined with a handout'],
  [{ waive: ['tally.durabel'] }, "did you mean 'tally.durable'"],
  [{ hidden: ['adding/absent'] }, 'matches no'],
])('the keys %j are refused', ([keys, words]) => {
  expect(() => withStaffScenarios(open(keys))).toThrow(words);
});

test.for([
  [
    'has our name',
    { 'lab/lab.ts': LAB_TS.replace("'tally'", "'raft'") },
    /lab\.ts:5:3: .* one of our labs\n +name: 'raft'/,
  ],
  ['has a part with our name', { 'lab/lab.ts': LAB_TS.replaceAll('adding', 'rsm') }, /lab\.ts:12:3: the part 'rsm'/],
  ['imports its solution', { 'lab/lab.ts': `import './solution/tally.ts';${LAB_TS}` }, 'only the staff have'],
  ['has a stray hidden.ts', { 'lab/hidden.ts': '' }, 'does not import ./lab.ts'],
  ['does not compile', { 'lab/lab.ts': `${LAB_TS}(;` }, /lab\.ts:27:/],
])('a lab that %s is refused', ([, files, words]) => {
  expect(() => open({ course: '2026' }, folderWith({ ...STAFF_FILES, ...files }))).toThrow(words);
});

test('a module is the stub only while all of the lab’s stubs are unchanged', () => {
  const entry = entriesOf(open({}, folderWith({ ...PUBLIC_FILES, 'lab/stubs/sum.ts': 'let a;' })).course).at(-1);
  const isStub = (main, sum) =>
    findSubmission(folderWith({ 'src/tally.ts': main, 'src/sum.ts': sum })).stubOf(entry) !== undefined;
  expect([isStub(`${STUB}// Soon.`, 'let a'), isStub(tally(), 'let a;'), isStub(STUB, 'let b;')]).toEqual([
    true,
    false,
    false,
  ]);
});

test('a backup among the stubs is no stub, and no input of the lab', () => {
  const backups = { 'lab/stubs/tally.old.ts': tally(), 'lab/stubs/.history/tally.ts': tally() };
  const { course, scenarioFiles } = open({}, folderWith({ ...PUBLIC_FILES, ...backups }));
  expect(findSubmission(folderWith({ 'tally.ts': STUB })).stubOf(entriesOf(course).at(-1))).toBeDefined();
  expect(scenarioFiles[0].inputs.filter((path) => /tally\.old|\.history/.test(path))).toEqual([]);
});

test('a config beside the code for its lab does not grade unless it is named', () => {
  const workspace = folderWith({ ...PUBLIC_FILES, 'tally.ts': STUB });
  expect(() => staffConfig([folderWith({})], [], workspace)).toThrow('may be a student’s');
  expect(staffConfig([join(staff, 'class')], [], staff)).toBeUndefined();
});
