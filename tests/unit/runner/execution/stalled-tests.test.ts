import { expect, test } from 'vitest';
import { StalledTests } from '../../../../src/runner/execution/schedule/stop-rule.ts';
import { EMPTY_RUN, type RunResult } from '../../../../src/runner/verdict/run-result.ts';
import type { LabTest } from '../../../../src/testkit/lab-test/lab-test.ts';

const [first, second, third, ofOtherPart] = ['2A/a', '2A/b', '2A/c', '2B/a'].map(
  (id) => ({ id, followsYear: true }) as LabTest,
);

const runWith = (failure) => ({ ...EMPTY_RUN, failure }) as unknown as RunResult;

test('one stopped run skips the later runs of its test, and two skip those of their part', () => {
  const run = runWith({ cause: 'repeats' });
  const stalled = new StalledTests();
  stalled.note({ test: second }, 3, run);
  stalled.note({ test: second }, 4, run);
  expect([stalled.skips(second, 2), stalled.skips(second, 4), stalled.skips(third, 5)]).toEqual([false, true, false]);
  stalled.note({ test: first }, 0, run);
  expect([stalled.skips(third, 2), stalled.skips(third, 5), stalled.skips(ofOtherPart, 6)]).toEqual([
    false,
    true,
    false,
  ]);
});

test.each(['endless', 'busy'])('one %s loop skips the later runs of its part', (loop) => {
  const stalled = new StalledTests();
  stalled.note({ test: second }, 3, runWith({ stuck: { loop } }));
  expect([stalled.skips(third, 2), stalled.skips(third, 5), stalled.skips(ofOtherPart, 6)]).toEqual([
    false,
    true,
    false,
  ]);
});

test('one of the handout’s tests that hangs skips the later ones, but only in a year’s course', () => {
  const skipsAfter = (plannedRun, status) => {
    const stalled = new StalledTests();
    stalled.note(plannedRun, 0, { ...EMPTY_RUN, status, events: 100_000, virtualMs: 600_000 });
    return stalled.skips(second, 1);
  };
  const original = { test: first };
  expect([
    skipsAfter(original, 'timeout'),
    skipsAfter(original, 'failed'),
    skipsAfter({ test: { id: first.id } }, 'timeout'),
  ]).toEqual([true, false, false]);
});

test('deadlocks that cost nothing skip nothing, but a timeout on the real clock does', () => {
  const stalled = new StalledTests();
  const timeout = (events) => ({ ...EMPTY_RUN, status: 'timeout', events, virtualMs: 600_000 });
  stalled.note({ test: first }, 0, timeout(30));
  stalled.note({ test: second }, 1, timeout(0));
  expect([stalled.skips(first, 3), stalled.skips(third, 3)]).toEqual([false, false]);
  stalled.note({ test: second }, 2, { ...timeout(0), realClock: 'the test started sh' });
  expect(stalled.skips(third, 3)).toBe(true);
});

test('the handout’s tests go on after one reaches the CPU limit, and end after two', () => {
  const run = { ...runWith({ cause: 'cpu-limit' }), status: 'inconclusive', noVerdict: 'too slow' };
  const stalled = new StalledTests();
  stalled.note({ test: first }, 0, run);
  stalled.note({ test: second }, 1, run);
  expect([stalled.skips(second, 1), stalled.skips(third, 2)]).toEqual([false, true]);
});
