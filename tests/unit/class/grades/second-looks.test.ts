import { expect, it } from 'vitest';
import { secondLooks } from '../../../../src/class/grades/second-looks.ts';
import { findStudentFiles, layoutOf, testFilesIn } from '../../../../src/class/intake/student-files.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { classOf, gradeOf, run } from './small-class.ts';

const warning = (facts) => ({ findings: [{ ...run('failed').failure, reason: 'advice', key: 'k', ...facts }] });
const [passes, fails] = [() => 'passed', () => 'failed'];

it.each([
  ['passes', { fate: passes }, []],
  ['fails the course’s checks', { fate: fails }, []],
  [
    'fails only stricter checks',
    { fate: fails, courseStatus: 'passed' },
    ['2A: passes the course’s own checks in 2 of 2 tests, but earns 0 of 3 points'],
  ],
  [
    'passes with a warning about safety',
    { fate: passes, runFacts: warning({}) },
    ['2A: has full marks, but a warning about safety: raft.election-safety'],
  ],
  ['passes with a warning about speed', { fate: passes, runFacts: warning({ kind: 'performance' }) }, []],
  ['passes with a data race', { fate: passes, runFacts: warning({ reason: 'data race' }) }, []],
])('code that %s', (_, student, reasons) => {
  expect(secondLooks(gradeOf(student))).toEqual(reasons);
});

it.each([
  [['a', 'a', 'b'], ['2']],
  [['a', 'a', 'a'], []],
  [['a', 'b'], []],
])('of test files with the digests %j, those of %j are edited', (digests, edited) => {
  const document = classOf(
    digests.map((digest, i) => ({ id: `${i}`, fate: passes, testFiles: [['raft/test_test.go', digest]] })),
  );
  expect(document.submissions.flatMap(({ id, editedTests }) => (editedTests ? id : []))).toEqual(edited);
  expect(document.submissions.map(({ score }) => score)).toEqual(digests.map(() => 3));
  expect(new Map(classPages(document)).get('index.html').includes('has edited the tests')).toBe(edited.length > 0);
});

it.each([
  ['a blank line', 'x := "a // b"\n\ny()', false],
  ['comments', '//\n/* mine */ x := "a // b" // why\ny()', false],
  ['spaces', '\tx:="a // b"\r\n  y()', false],
  ['a text that looks like a comment', 'x := "a // c"\ny()', true],
  ['a line that has become a comment', 'x := "a // b"\n// y()', true],
  ['a directive', '//go:build never\nx := "a // b"\ny()', true],
])('whether a test counts as edited after a change of %s', (_, text, isEdited) => {
  const filesWith = (code) =>
    new Map([
      ['raft/raft.go', Buffer.from('package raft')],
      ['raft/a_test.go', Buffer.from(`package raft\n${code}`)],
    ]);
  const [original, changed] = ['x := "a // b"\ny()', text].map(filesWith);
  expect(testFilesIn(changed)[0][1] !== testFilesIn(original)[0][1]).toBe(isEdited);
  expect(findStudentFiles(changed, layoutOf(original, ['raft/raft.go'])).testFiles).toHaveLength(Number(isEdited));
});

it('with a handout, only a test file that differs from the staff’s is noted', () => {
  const filesWith = (limit) =>
    new Map(
      Object.entries({ 'raft/raft.go': '', 'raft/a_test.go': '', 'raft/b_test.go': limit }).map(([path, text]) => [
        path,
        Buffer.from(`package raft\n${text}`),
      ]),
    );
  const { testFiles } = findStudentFiles(filesWith('60'), layoutOf(filesWith('30'), ['raft/raft.go']));
  expect(testFiles.map(([name]) => name)).toEqual(['raft/b_test.go']);
});
