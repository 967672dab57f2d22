import { expect, test } from 'vitest';
import { TestReports } from '../../../src/languages/go/wasm/machine/test-reports.ts';
import { headlineOf } from '../../../src/testkit/lab-test/headline-of.ts';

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

test('a long comparison shows its first difference, also if the tester’s message has to be cut', () => {
  const appends = (from: number, to: number) =>
    Array.from({ length: to - from }, (_, at) => `x ${from + at} y`).join('');
  const reports = new TestReports('TestAppend');
  const moment = { atMs: 1, event: 1 };
  reports.hear(moment, ['log', `wanted:\n${appends(0, 2_000)}\n, got\n${appends(0, 901)}${appends(900, 2_000)}\n`]);
  reports.hear(moment, ['fail', 'TestAppend']);
  expect(headlineOf(reports.report.failure?.message ?? '')).toMatchInlineSnapshot(
    `"wanted: …99 yx 900 yx 901 yx 902 yx 903 yx 904 yx 905 y… , got …99 yx 900 yx 900 yx 901 yx 902 yx 903 yx 904 y…"`,
  );
});

test('a value that lacks its end is shown with its true end', () => {
  expect(headlineOf(`wanted:\n${'a'.repeat(200)}bc\n, got\n${'a'.repeat(200)}`)).toMatch(/^wanted: …a+bc , got …a+$/);
});
