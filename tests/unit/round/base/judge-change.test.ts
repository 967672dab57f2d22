import { existsSync, readdirSync, readFileSync, renameSync, symlinkSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { runsOf } from '../../../../src/round/plan/plan.ts';
import { labTreeOf } from '../../../../src/round/plan/workspace.ts';
import { folderWith } from '../../../cli/labs.ts';
import { handout2026 } from '../../../go/handout-2026.ts';
import { plannedChange } from '../../../pull-requests/planned-change.ts';
import { commit, requiring, withRaft } from '../../../pull-requests/repository.ts';

const A = '2A/initial-election';
const B = '2A/re-election';

const projectWith = (config) => commit(folderWith({ 'raft.ts': '', 'other/raft.ts': '', ...config }));
const runsIn = (plan) => runsOf(plan).map(({ test, seed }) => `${test.id}@${seed}`);

describe('the tests that a change has to pass', () => {
  it.each([
    ['keeps the tests', [A], [A], [[A]], []],
    ['adds a test', [A], [A, B], [[A, B]], []],
    ['drops a test', [A, B], [A], [[A, B]], [`${B}: no longer required`]],
    ['swaps a test', [A], [B], [[A], [B]], [`${A}: no longer required`]],
  ])('are those of both sides, each run once, if it %s', async (_, before, after, passes, weakened) => {
    const job = await plannedChange(projectWith(requiring(before)), requiring(after));
    expect(job.plans.map(({ tests }) => tests.map(({ test }) => test.id))).toEqual(passes);
    expect(job).toMatchObject({ required: passes.flat(), weakened });
    expect(job.document.parts[0].tests.map(({ id }) => id)).toEqual(passes.flat());
  });

  it('include a test whose points it takes away, which keeps these points', async () => {
    const worth = (points) =>
      requiring(['2A'], { parts: { '2A': { points: 1 + points, tests: { [A]: 1, [B]: points } } } });
    const job = await plannedChange(projectWith(worth(4)), worth(0));
    expect(job).toMatchObject({ required: [A, B], weakened: [`${B}: no longer required`] });
    expect(job.document.summary.points).toBe(5);
  });
});

describe('the rules of a change', () => {
  it.each([
    [{ seeds: 2 }, { seeds: 1 }, [[`${A}@1`, `${A}@2`]], [`${A}: no longer run with seed 2`]],
    [{ seeds: 1 }, { seeds: 2 }, [[`${A}@1`, `${A}@2`]], []],
  ])('from %j to %j give one pass with all seeds', async (before, after, passes, weakened) => {
    const job = await plannedChange(projectWith(requiring([A], before)), requiring([A], after));
    expect([job.plans.map(runsIn), job.weakened]).toEqual([passes, weakened]);
  });

  it.each([
    [{ limits: { cpuS: 999 } }, [`${A}: cpuS: 999 instead of 120`]],
    [{ limits: { cpuS: 60 } }, []],
    [{ suite: 'course' }, [`${A}: checks: "course" instead of the default`]],
    [{ strict: true }, []],
    [{ submission: 'other' }, [`${A}: folder of the code: "other" instead of "."`]],
    [{ entries: { raft: 'other/raft.ts' } }, [expect.stringContaining('entries.raft')]],
  ])('with %j get a second pass, and are listed unless they are stricter', async (rules, weakened) => {
    const job = await plannedChange(projectWith(requiring([A])), requiring([A], rules));
    expect([job.plans.map(runsIn), job.weakened]).toEqual([[[`${A}@1`], [`${A}@1`]], weakened]);
  });

  it.each([
    ['the base’s', undefined],
    ['its own', 'strict'],
  ])('leave a test red that does not pass under %s rules', async (_, checks) => {
    const isUndecided = ({ test }) => test.variation?.checks === checks;
    const job = await plannedChange(projectWith(requiring([A])), requiring([A], { strict: true }), { isUndecided });
    expect(job.document.parts[0].tests).toMatchObject([{ id: A, status: 'inconclusive' }]);
  });
});

it.each([
  ['lies above the repository', '../grading.config.json', false],
  ['is named, and lies outside the repository', '../staff.json', true],
  ['is named, and is not committed', 'staff.json', true],
])('a config that %s holds for both sides', async (_, path, isNamed) => {
  const cwd = commit(join(folderWith({ 'clone/raft.ts': '' }), 'clone'));
  const options = { submission: '.', ...(isNamed && { config: path }) };
  const job = await plannedChange(cwd, { [path]: requiring([B])['grading.config.json'] }, options);
  expect(job).toMatchObject({ required: [B], weakened: [] });
});

describe('a change of a Go handout', () => {
  const ID = '3A/TestAnswer3A';
  const [CODE, TEST, TESTER, ADDED] = [
    'raft1/answer.go',
    'raft1/answer_test.go',
    'tester1/expected.go',
    'tester1/more.go',
  ].map((path) => `src/${path}`);
  const testOf = (name) => `package raft\n\nimport "testing"\n\nfunc ${name}(t *testing.T) { t.Fatal() }\n`;
  const config = (more = {}) => requiring(['3A'], { suite: 'course', ...more });
  const DATA = ['src/tester1/expected.txt', 'src/raft1/testdata/input'];
  const TESTS = {
    ...Object.fromEntries(DATA.map((path) => [path, '42'])),
    [TEST]: testOf('TestAnswer3A'),
    [TESTER]: 'package tester\n\nvar Expected = 42\n',
  };
  const BUG = { [CODE]: 'package raft\n\nconst Answer = 41\n' };
  const project = () =>
    commit(handout2026(), {
      ...config(),
      ...TESTS,
      '.gitattributes': '*_test.go export-ignore\n',
      [CODE]: 'package raft\n',
    });

  // A plan asks only for Go's version, so these tests need no Go.
  beforeAll(() => {
    const ofGo = Object.getPrototypeOf(findSubmission(handout2026(), {}));
    vi.spyOn(ofGo, 'goVersion', 'get').mockReturnValue('1.26.8');
  });
  afterAll(() => void vi.restoreAllMocks());

  function expectTestsOfBase({ plans: [{ tests, workspace }], required }, paths = Object.keys(TESTS)) {
    const { folder, language } = workspace.submission;
    expect(language).toBe('Go');
    expect(tests.map(({ test }) => test.id)).toContain(ID);
    expect(required).toContain(ID);
    for (const path of paths) expect(readFileSync(join(folder, path), 'utf8'), path).toBe(TESTS[path]);
    expect(readFileSync(join(folder, CODE), 'utf8')).toBe(BUG[CODE]);
    expect(existsSync(join(folder, ADDED))).toBe(false);
  }

  it.each([
    [`${TEST}: this file of the tests is edited`, { [TEST]: ['t.Fatal', 't.Log'] }],
    [`${TEST}: this file of the tests is deleted`, { [TEST]: null }],
    [`${TESTER}: this file of the tests is edited`, { [TESTER]: ['42', '41'] }],
    [`${ADDED}: this file of the tests is added`, { [ADDED]: 'package tester\n\nfunc init() { Expected = 41 }\n' }],
    ...DATA.map((path) => [`${path}: this file of the tests is edited`, { [path]: '41' }]),
    [ID, config({ originals: false })],
  ])('is judged by the base’s tests, and the summary names %s', async (rule, changes) => {
    const job = await plannedChange(project(), { ...BUG, ...changes });
    expectTestsOfBase(job);
    expect(job.weakened.join('\n')).toContain(rule);
  });

  it('is judged by the base’s tests beside a Raft in TypeScript', async () => {
    expectTestsOfBase(await plannedChange(withRaft(project()), { ...BUG, ...config({ course: '2026' }) }));
  });

  it('is judged by the base’s tests if a link replaces the tester, and nothing is written through that link', async () => {
    const cwd = project();
    renameSync(join(cwd, 'src', 'tester1'), join(cwd, 'other'));
    symlinkSync(join(cwd, 'other'), join(cwd, 'src', 'tester1'), 'junction');
    const job = await plannedChange(cwd, { ...BUG, 'other/expected.go': ['42', '41'] });
    expectTestsOfBase(job, [TEST, TESTER]);
    const others = readdirSync(join(cwd, 'other'));
    expect(others.length).toBeGreaterThan(1);
    expect(readdirSync(join(labTreeOf(job.plans[0].workspace.submission).moduleFolder, 'tester1'))).toEqual(others);
    expect(readFileSync(join(cwd, 'other', 'expected.go'), 'utf8')).toContain('41');
  });

  it.each([
    ['src/tester1/data', 'no-base'],
    ['src/tester1/.#lock', undefined],
    ['docs/figures', undefined],
  ])('that replaces a link to nothing at %s ends with the error %s', async (name, code) => {
    const cwd = commit(project(), { 'docs/README': '' });
    symlinkSync(join(folderWith({}), 'absent'), join(cwd, name));
    unlinkSync(join(commit(cwd), name));
    expect((await plannedChange(cwd, { ...BUG, [name]: '' }).catch((error) => error)).code).toBe(code);
  });

  it('has to pass the test that it adds', async () => {
    const { required, document } = await plannedChange(project(), { 'src/raft1/new_test.go': testOf('TestNew3A') });
    expect(required).toContain('3A/TestNew3A');
    expect(document.parts[0].tests.map(({ id }) => id)).toContain('3A/TestNew3A');
  });
});
