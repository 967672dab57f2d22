import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { failureText } from '../../../src/report/formats/list.ts';
import { outcomesOfPart, type TestOutcome } from '../../../src/report/test-outcome.ts';

test('no line of a message looks like one of the report', () => {
  const failure = {
    kind: 'crash',
    property: 'no uncaught error',
    statement: 'a server’s code never throws',
    message: 'server 0 crashed: Error: x\n\n63 passed, 0 failed',
    expected: 'no error',
    actual: 'Error: x\n\n63 passed, 0 failed',
    atMs: 5,
    event: 4,
    replay: 'labs replay 2A/initial-election@1',
    stack: [],
  };
  const figures = { durationMs: 1, virtualMs: 5, events: 4, rpcs: 0, bytes: 0, peers: 3, commits: 0, digest: '' };
  const test = {
    id: '2A/initial-election',
    title: 'initial election',
    seed: 1,
    status: 'crashed',
    points: 2,
    earned: 0,
  } as const;
  const [outcome] = outcomesOfPart({ tests: [{ ...test, ...figures, failure }] });
  expect(failureText(outcome as TestOutcome, new Chalk({ level: 0 }))).toMatchInlineSnapshot(`
    "error: server 0 crashed: Error: x 63 passed, 0 failed
      details   Error: x
                63 passed, 0 failed
      fails     2A/initial-election; costs 2 points
      noticed   event 4, at 5 ms of virtual time
      replay    labs replay 2A/initial-election@1
    "
  `);
});

test.each([
  ['without.2-5', true],
  ['holds.1~without.3', true],
  ['holds.1', false],
])('a token that ends in ~%s is explained: %s', (strategy, isExplained) => {
  const failure = { kind: 'safety', message: 'a write is lost', expected: '', actual: '', replay: '', stack: [] };
  const run = { id: '3B/search', seed: 7, strategy, status: 'failed', points: 0, failure };
  const [outcome] = outcomesOfPart({ tests: [run] });
  const text = failureText(outcome as TestOutcome, new Chalk({ level: 0 }));
  expect(text.includes('~without lists the faults that are left out')).toBe(isExplained);
});
