import { expect, test } from 'vitest';
import { linearizability } from '../../../src/testkit/contract/services.ts';
import { Inconclusive } from '../../../src/testkit/lab-test/inconclusive.ts';

const assertion = { kind: 'assertion', message: 'two leaders', expected: 'one', actual: 'two' };

test.each([
  [
    { kind: 'too-little', what: 'crashes', least: 2, count: 1 },
    'too-little-happened',
    undefined,
    'the run exercised too little for a verdict',
  ],
  [
    { kind: 'event-limit', events: 9 },
    'event-limit',
    'event-limit',
    'the run reached its limit of events before a verdict',
  ],
  [{ kind: 'changed-timing', seen: assertion }, 'changed-timing', undefined, 'two leaders'],
  [
    { kind: 'undecided-level', level: 'causal', reason: 'r' },
    'hard-history',
    undefined,
    'the checker cannot decide causal',
  ],
  [
    { kind: 'unmet-condition', faults: 'server 0 is down' },
    'doubtful-scenario',
    'broken-scenario',
    'until() times out while server 0 is down',
  ],
  [
    { kind: 'unmatched-filter', assertion, warning: { message: 'it never matched' } },
    'doubtful-scenario',
    'broken-scenario',
    'two leaders, but it never matched',
  ],
])('a reason decides its ruling, its cause and its words: $kind', (reason, ...expected) => {
  const { ruling, details, message } = new Inconclusive(linearizability, reason);
  expect([ruling, details.cause, message]).toEqual(expected);
});
