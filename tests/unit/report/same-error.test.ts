import { expect, test } from 'vitest';
import { groupByError } from '../../../src/report/same-error.ts';
import { NO_DATA_RACE } from '../../../src/testkit/lab-test/data-races.ts';

const at = (line: number) => ({ rootCause: { keys: [], lines: [], place: { file: 'raft.go', line, column: 1 } } });
const examinedAt = (line: number) => ({ rootCause: { ...at(line).rootCause, isExamined: true } });
const seen = { kind: 'safety', rule: 'raft.agreement', observed: 'entries-differ', message: 'index 2', stack: [] };
const crash = (...lines: number[]) => ({
  kind: 'crash',
  rule: 'no-uncaught-error',
  stack: lines.map((line) => `at step (raft.go:${line})`),
});
const race = (message: string, line: number, keys?: string[]) => ({
  kind: 'safety',
  property: NO_DATA_RACE,
  message,
  stack: [`at step (raft.go:${line})`],
  ...(keys && { rootCause: { keys, lines: [] } }),
});

test.each([
  [
    'other words',
    [
      { ...seen, message: 'index 3' },
      { ...seen, message: 'index 4', layer: 'Raft' },
    ],
    [[0, 1]],
  ],
  ['another rule', [seen, { ...seen, rule: 'raft.log-matching' }], [[0], [1]]],
  ['another observation', [seen, { ...seen, observed: 'gap', message: 'a gap' }], [[0], [1]]],
  [
    'two observations that share a title',
    [{ ...seen, observed: 'gap', message: 'a gap' }, seen, { ...seen, observed: 'gap' }],
    [[0, 1, 2]],
  ],
  [
    'one title at two places',
    [
      { ...seen, ...at(7) },
      { ...seen, observed: 'gap', ...at(8) },
    ],
    [[0], [1]],
  ],
  ['races on one variable', [race('on rf.state', 7), race('on rf.state', 8), race('on rf.log', 9)], [[0, 1], [2]]],
  [
    'races of which one is examined',
    [race('on tasks[0]', 7, ['tasks']), race('on tasks[0]', 7), race('on tasks[1]', 7)],
    [[0, 1, 2]],
  ],
  ['one known place', [seen, { ...seen, ...at(7) }], [[0, 1]]],
  ['two known places', [seen, { ...seen, ...at(7) }, { ...seen, ...at(8) }, { ...seen, ...at(7) }], [[0], [1, 3], [2]]],
  [
    'crashes at one line',
    [
      { ...crash(7, 20), actual: 'task 1' },
      { ...crash(7, 30), actual: 'task 2' },
    ],
    [[0, 1]],
  ],
  ['crashes at two lines', [{ ...crash(7), ...at(7) }, crash(8)], [[0], [1]]],
  ['one crash, once examined', [examinedAt(20), at(7), at(7)].map((cause) => ({ ...crash(7), ...cause })), [[0, 1, 2]]],
  [
    'one crash, examined with two results',
    [examinedAt(20), examinedAt(7), at(7)].map((cause) => ({ ...crash(7), ...cause })),
    [[0], [1, 2]],
  ],
  [
    'crashes in two helpers of one line',
    [
      { ...crash(7, 20), ...at(20) },
      { ...crash(8, 20), ...at(20) },
    ],
    [[0, 1]],
  ],
  [
    'warnings with one observation',
    [
      { ...seen, key: 'clock' },
      { ...seen, key: 'hang' },
    ],
    [[0, 1]],
  ],
  [
    'warnings without an observation',
    ['a', 'b', 'a'].map((key) => ({ kind: 'vacuous', stack: [], key })),
    [[0, 2], [1]],
  ],
])('the errors of failures with %s', (_, failures, groups) => {
  const all = failures.map((failure, number) => ({ failure, run: {}, number }));
  expect(groupByError(all).map((group) => group.map(({ number }) => number))).toEqual(groups);
});
