import { expect, test } from 'vitest';
import { headlineOf } from '../../../src/execution/go-test/headline-of.ts';

const MORE = '\n\t            \t';

test('the heading of a complaint is its first line', () => {
  expect(headlineOf('no leader\n\tError:      \tnone')).toBe('no leader');
});

test('a complaint of testify has its error in the heading, without the stack and the diff', () => {
  const trace = `Error Trace:\t/src/queue/helper_test.go:8${MORE}\t\t\t/src/queue/queue_test.go:15`;
  const error = ['Not equal: ', 'expected: 1', 'actual  : 3', '', 'Diff:'].join(MORE);
  expect(headlineOf(`${trace}\n\tError:      \t${error}\n\tTest:       \tTestOrder`)).toBe(
    'Not equal: expected: 1 actual : 3',
  );
  expect(headlineOf(`${trace}\n\tError:      \tShould be true\n\tTest:       \tTestOrder`)).toBe('Should be true');
});
