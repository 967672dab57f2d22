import { expect, it } from 'vitest';
import { findSuspects } from '../../../../src/class/grades/suspects.ts';
import { gradeOf } from './small-class.ts';

it('a team may share its files, but two students of a tutorial group may not', () => {
  const grade = gradeOf({ fate: () => 'passed', student: { group: 'G' } });
  const suspects = (...digests: string[]) =>
    findSuspects(digests.map((digest, i) => ({ ...grade, id: `s${i}`, digest }))).map(({ id }) => id);
  expect([suspects('a', 'a'), suspects('a', 'a', 'b')]).toEqual([[], ['s0', 's1']]);
});
