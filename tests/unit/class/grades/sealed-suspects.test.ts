import { expect, test } from 'vitest';
import { sealedSuspects } from '../../../../src/class/grades/sealed-grades.ts';

const STORED = [
  { id: 'ann', reason: 'ran differently the second time: 2A/re-election' },
  { id: 'ann', reason: 'has the same files as: bob' },
  { id: 'ann', reason: 'behaves in 9 runs exactly like: Roe, Cy' },
  { id: 'bob', reason: 'has the same files as: ann' },
  { id: 'bob', reason: 'behaves in 9 runs exactly like: Roe, Cy' },
  { id: 'Roe, Cy', reason: 'behaves in 9 runs exactly like: ann, bob' },
];

function student(storedId, { id = storedId, group = undefined } = {}) {
  return { storedId, entry: { student: { group } }, grade: { id, digest: storedId === 'Roe, Cy' ? 'other' : 'same' } };
}

test('a sealed class that has not changed keeps its suspicions', () => {
  const suspects = sealedSuspects([student('ann'), student('bob'), student('Roe, Cy')], STORED);
  expect(suspects.map(({ copy: _, ...stored }) => stored)).toEqual(STORED);
  expect(suspects.map(({ copy }) => copy?.others.map(({ id }) => id))).toEqual([
    undefined,
    ['bob'],
    ['Roe, Cy'],
    ['ann'],
    ['Roe, Cy'],
    ['ann', 'bob'],
  ]);
});

test.each([
  ['has been forgotten', [student('bob')], []],
  ['has another id', [student('ann', { id: '101' }), student('bob')], ['has the same files as: 101']],
  [
    'has joined the group',
    [student('ann', { group: 'a' }), student('bob', { group: 'a' }), student('Roe, Cy')],
    ['behaves in 9 runs exactly like: Roe, Cy'],
  ],
])('the copies of a sealed class follow a student who %s', (_, students, reasons) => {
  expect(sealedSuspects(students, STORED).flatMap(({ id, reason }) => (id === 'bob' ? reason : []))).toEqual(reasons);
});
