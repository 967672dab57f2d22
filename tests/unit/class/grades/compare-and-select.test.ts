import { expect, it } from 'vitest';
import { compareClasses } from '../../../../src/class/grades/compare-classes.ts';
import { selectGrades } from '../../../../src/class/grades/select-grades.ts';
import { classOf, type Student } from './small-class.ts';

/** A student who gets so many of the 3 points. */
function student(id: string, points: 0 | 1 | 2 | 3): Student {
  const passed = points === 3 ? ['initial', 're'] : points === 2 ? ['initial'] : points === 1 ? ['re'] : [];
  return { id, fate: ({ testId }) => (passed.some((name) => testId.startsWith(`2A/${name}`)) ? 'passed' : 'failed') };
}

const before = classOf([
  ...[student('a', 3), student('b', 3), student('c', 0), student('d', 1), student('e', 2)],
  { id: 'f' },
  student('g', 1),
]);

it('two runs differ first in who lost most, then in who gained most', () => {
  const after = classOf([
    ...[student('a', 2), student('b', 0), student('c', 1), student('d', 3), student('e', 2)],
    student('f', 1),
    student('h', 1),
  ]);
  const { lowered, raised, other, ...rest } = compareClasses(before, after);
  expect([lowered, raised, other].map((changes) => changes.map(({ id }) => id))).toEqual([
    ['b', 'a'],
    ['d', 'c'],
    ['f'],
  ]);
  expect(lowered[1]).toEqual({ id: 'a', before: 3, after: 2, tests: [{ id: '2A/re-election', before: 1, after: 0 }] });
  expect(rest).toEqual({ onlyBefore: ['g'], onlyAfter: ['h'], unchanged: 1 });
});

it('students are selected by name, score and status', () => {
  const selected = (where?: string, ...students: string[]) =>
    selectGrades(before.submissions, { where, students: students.length === 0 ? undefined : students })
      .map(({ id }) => id)
      .join('');
  expect(
    ['score<max', 'score>=2', 'score<=1', 'score>2', 'score=1', 'status=missing'].map((text) => selected(text)),
  ).toEqual(['cdeg', 'abe', 'cdg', 'ab', 'dg', 'f']);
  expect(selected('score<max', 'a', 'c', 'e')).toBe('ce');
  expect(() => selected('points<3')).toThrow("--where expects a condition such as score<max, but got 'points<3'");
  expect(() => selected(undefined, 'zoe')).toThrow("the graded class has no student 'zoe'");
  expect(() => selected('score>3')).toThrow('--where and --students select no submission of the class run');
});
