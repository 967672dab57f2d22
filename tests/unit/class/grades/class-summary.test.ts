import { Chalk } from 'chalk';
import { expect, it } from 'vitest';
import { classText } from '../../../../src/class/grades/class-text.ts';
import { classPage } from '../../../../src/class/pages/class-page.ts';
import { classOf, run, type Student } from './small-class.ts';

/** A student who passes the tests with these names. */
function student(id: string, ...passed: string[]): Student {
  return { id, fate: ({ testId }) => (passed.includes(testId.slice(3)) ? 'passed' : 'failed') };
}

it('a class has the mean, the median and a histogram of its scores', () => {
  const both = ['initial-election', 're-election'];
  const class5 = [student('a', ...both), student('b', ...both), student('c', 're-election'), student('d'), { id: 'e' }];
  const { summary } = classOf(class5);
  expect(summary).toMatchObject({ submissions: 5, graded: 4, missing: 1, incomplete: 0, mean: 1.75, median: 2 });
  expect(summary.histogram.map(({ count }) => count)).toEqual([1, 0, 0, 1, 0, 0, 0, 0, 0, 2]);
  expect(summary.histogram.at(-1)).toEqual({ from: 2.7, to: 3, count: 2 });
  expect(classOf(class5.slice(1)).summary.median).toBe(1);
  expect(classOf([{ id: 'e' }]).summary).toMatchObject({ mean: null, median: null });
});

it.each([
  [3, false],
  [9, false],
  [10, true],
])('a class of %i is shown with a histogram: %s', (size, isShown) => {
  const document = classOf(Array.from({ length: size }, (_, i) => student(`s${i}`, 're-election')));
  expect(classText(document, new Chalk({ level: 0 })).includes('###')).toBe(isShown);
  expect(classPage(document, new Map()).includes('<svg class="histogram"')).toBe(isShown);
});

it('the terminal counts the submissions that pass a test, not their runs', () => {
  const flaky: Student = { id: 'b', fate: ({ isHeldOut }) => (isHeldOut ? 'failed' : 'passed') };
  const document = classOf([student('a', 're-election'), flaky, { id: 'missing' }]);
  expect(classText(document, new Chalk({ level: 0 }))).toMatch(
    /number of submissions that pass\n {2}0 of 2 {2}2A\/initial-election .*\n {2}1 of 2 {2}2A\/re-election /,
  );
});

it('a row accounts for the points that only a stricter check has cost', () => {
  const document = classOf([{ ...student('a', 're-election'), courseStatus: 'passed' }, student('b', 're-election')]);
  expect(classText(document, new Chalk({ level: 0 })).split('\n', 2)).toEqual([
    '  a  1 of 3         2A 1/3  course 2/2 (stricter checks fail in 1 of them)',
    '  b  1 of 3         2A 1/3  course 1/2',
  ]);
});

it('a row has only the first line of a build error, and the grade has all of them', () => {
  const actual = 'raft.ts:62:9: Unexpected ";"\n  62 │ start(a,;\n     ╵         ^\nraft.ts:70:1: Unexpected "}"';
  const failure = { ...run('failed', 'd', 'the submission does not build').failure, kind: 'build', actual };
  const document = classOf([{ id: 'a', fate: () => 'build-error', runFacts: { failure } }]);
  expect(classText(document, new Chalk({ level: 0 }))).toMatch(
    /^ {2}a .* the submission does not build: raft.ts:62:9: Unexpected ";"\n/,
  );
  expect(document.submissions[0]?.problem).toContain(actual);
});

it('the reason for a missing verdict stands in the review, and not in the row too', () => {
  const text = classText(classOf([{ id: 'a', fate: () => 'inconclusive' }]), new Chalk({ level: 0 }));
  expect(text.split('needs review').map((half) => half.includes('two leaders'))).toEqual([false, true]);
});

it('the hardest test comes first', () => {
  const { summary } = classOf([student('a', 'initial-election', 're-election'), student('b', 're-election')]);
  expect(summary.tests.map(({ id, passRate, runs }) => [id, passRate, runs])).toEqual([
    ['2A/initial-election', 0.5, 4],
    ['2A/re-election', 1, 6],
  ]);
});

it('needs review code that knows the public seeds, and at equal files', () => {
  const knows: Student = { id: 'a', fate: ({ isHeldOut }) => (isHeldOut ? 'failed' : 'passed') };
  const b = student('b', 'initial-election');
  const copyOf = (id) => ({ likeness: 'has the same files as', others: [{ id }], more: 0 });
  expect(classOf([knows, b, { ...b, id: 'c', digest: 'code of b' }]).summary.suspects).toEqual([
    {
      id: 'a',
      reason: 'passes with the public seeds and fails with held-out ones: 2A/initial-election, 2A/re-election',
    },
    { id: 'b', reason: 'has the same files as: c', copy: copyOf('c') },
    { id: 'c', reason: 'has the same files as: b', copy: copyOf('b') },
  ]);
});
