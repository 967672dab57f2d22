import { expect, it } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { Pseudonyms } from '../../../../src/class/people/pseudonyms.ts';
import { CourseSecret } from '../../../../src/class/record/course-secret.ts';
import { makeSpec } from '../../../../src/class/run/make-spec.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { classOf, SPEC, type Student } from './small-class.ts';

const passes = () => 'passed' as const;
const alike = ({ testId, seed }) => `${testId}@${seed}`;
const copyOf = (id: string, likeness: string) => ({ likeness, others: [{ id }], more: 0 });
const listed = (students: Student[], spec = SPEC) => classOf(students, spec).summary.suspects.map(({ id }) => id);
const pair = (facts: Partial<Student>): Student[] =>
  ['a', 'b'].map((id) => ({ id, fate: passes, runsAs: alike, ...facts }));

function specOf(course: string, ...parts: string[]) {
  return makeSpec({ config: loadConfig(packagePath(), { course }), parts, host: 'process', secret: undefined });
}

it('each of two submissions with the same runs names the other, and keeps its score', () => {
  const { summary, submissions } = classOf([...pair({}), { id: 'c', fate: passes }]);
  expect(summary.suspects).toEqual([
    { id: 'a', reason: 'behaves in 4 runs exactly like: b', copy: copyOf('b', 'behaves in 4 runs exactly like') },
    { id: 'b', reason: 'behaves in 4 runs exactly like: a', copy: copyOf('a', 'behaves in 4 runs exactly like') },
  ]);
  expect(submissions.map(({ score }) => score)).toEqual([3, 3, 3]);
});

it.each<[string, boolean, Partial<Student>]>([
  ['fail the same test', true, { fate: ({ testId }) => (testId === '2A/re-election' ? 'failed' : 'passed') }],
  ['differ only with held-out seeds', true, { runsAs: (unit) => (unit.isHeldOut ? unit.key : alike(unit)) }],
  ['differ in one run', false, { runsAs: (unit) => (unit.seed === 2 ? unit.key : alike(unit)) }],
  ['pass nothing', false, { fate: () => 'failed' }],
  ['have runs to come', false, { fate: ({ seed }) => (seed === 2 ? undefined : 'passed') }],
  ['have no digests', false, { runsAs: () => '' }],
  ['ran on the real clock', false, { runFacts: { realClock: 'it opened a socket' } }],
  ['behave like the handout', false, { changedFiles: [], fate: ({ seed }) => (seed === 1 ? 'failed' : 'passed') }],
  ['are a team', false, { student: { group: 'G' } }],
])('two submissions that %s are listed: %s', (_, isListed, facts) => {
  expect(listed(pair(facts))).toEqual(isListed ? ['a', 'b'] : []);
});

it.each([
  ['2022', '1', true],
  ['2022', '2B', true],
  ['2026', '4B', true],
  ['2026', '4A', false],
  ['2024', '2', false],
  ['2026', '2', false],
])('in %s, equal runs of part %s are listed: %s', (course, part, isListed) => {
  expect(listed(pair({}), specOf(course, part))).toHaveLength(isListed ? 2 : 0);
});

it.each<[string, Partial<Student>]>([
  ['have not begun', { fate: ({ testId }) => (/^2A|basic/.test(testId) ? 'passed' : 'failed') }],
  ['solve differently', { runsAs: (unit) => (unit.testId.startsWith('2A') ? alike(unit) : unit.key) }],
])('students who were given one part are not listed if they %s the next', (_, facts) => {
  expect(listed(pair(facts), specOf('2022', '2A', '3A'))).toEqual([]);
});

it.each<[string, boolean, Partial<Student>]>([
  ['a solution', true, {}],
  ['a stub that passes a test', false, { stubs: ['raft'] }],
  ['code that passes nothing', false, { fate: () => 'failed' }],
  ['the handout', false, { changedFiles: [], fate: ({ seed }) => (seed === 1 ? 'passed' : 'failed') }],
])('the same files of %s are listed: %s', (_, isListed, facts) => {
  expect(listed(pair({ digest: 'code of a', ...facts }))).toEqual(isListed ? ['a', 'b'] : []);
});

it.each([
  ['files', { digest: 'code of a' }],
  ['runs', {}],
])('a team may share its %s, but two students of a tutorial group may not', (_, facts) => {
  const student = { group: 'G' };
  expect(listed(pair({ ...facts, student }))).toEqual([]);
  expect(listed([...pair({ ...facts, student }), { id: 'c', fate: passes, student }])).toEqual(['a', 'b']);
});

it('the members of a team name only those outside it', () => {
  const { suspects } = classOf([
    ...pair({ student: { group: 'G' } }),
    { id: 'c', fate: passes, runsAs: alike },
  ]).summary;
  expect(suspects.map(({ reason }) => reason.split(': ')[1])).toEqual(['c', 'c', 'a, b']);
});

it('a team is not listed in an anonymous run', () => {
  const team = pair({ student: { group: 'Reds' } }).map((each) => ({ ...each, problem: null, leftOut: [] }));
  const { entries } = new Pseudonyms(new CourseSecret('a secret of the staff'), team);
  expect([listed(entries), JSON.stringify(entries).includes('Reds')]).toEqual([[], false]);
});

it('a reason names five others, and counts the rest', () => {
  const { suspects } = classOf([...'abcdefgh'].map((id) => ({ id, fate: passes, runsAs: alike }))).summary;
  expect(suspects[2].reason).toMatch(/: a, b, d, e, f, and 2 more$/);
});

it('submissions with other files and the same built code are listed once', () => {
  expect(classOf(pair({ codeDigest: 'built' })).summary.suspects).toEqual([
    { id: 'a', reason: 'has the same files as: b', copy: copyOf('b', 'has the same files as') },
    { id: 'b', reason: 'has the same files as: a', copy: copyOf('a', 'has the same files as') },
  ]);
});

it.each<[string, Partial<Student>, string[]]>([
  ['a solution', {}, ['an earlier upload has the same files as: b', 'has the same files as: a (an earlier upload)']],
  ['a stub', { stubs: ['raft'] }, []],
])('a copy of %s is judged as before when its owner hands in other code', (_, facts, reasons) => {
  const replaced = [{ digest: 'first code of a', codeDigest: 'built', times: [], ...facts }];
  const { suspects } = classOf([
    { id: 'a', fate: passes, replaced },
    { id: 'b', fate: passes, codeDigest: 'built', ...facts },
  ]).summary;
  expect(suspects.map(({ reason }) => reason)).toEqual(reasons);
});

it('the runs of a replaced submission are compared with those of other students only', () => {
  const replaced = [{ digest: 'code of b', times: [] }];
  const reasons = (runsAs: Student['runsAs']) =>
    classOf([
      { id: 'a', fate: passes, replaced, runsAs },
      { id: 'b', fate: passes, runsAs: alike },
      { id: 'c', fate: passes, runsAs: alike },
    ]).summary.suspects.flatMap(({ id, reason }) => (id === 'a' && reason.includes('behaves') ? reason : []));
  expect(reasons(undefined)).toEqual(['an earlier upload behaves in 4 runs exactly like: c']);
  expect(reasons(alike)).toEqual(['behaves in 4 runs exactly like: b, c']);
});
