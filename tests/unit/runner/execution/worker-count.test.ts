import { expect, test } from 'vitest';
import { WorkerCount } from '../../../../src/runner/execution/schedule/worker-count.ts';

const runsOf = (count, facts = {}) => Array.from({ length: count }, () => ({ test: { entry: {}, ...facts } }));
const LONG = { isLong: true };
const NATIVE = { entry: { machine: 'native' } };

/** The workers that a command starts on a machine with eight cores. */
function workersFor({ idle = 0, ended = [], ...backlog }) {
  const count = new WorkerCount({ startMs: 2_400, idle: () => idle });
  for (const each of ended) count.note(each);
  let busy = 0;
  while (busy < 8 && count.admits(busy, { runs: [], shares: 0, oldestMs: 0, ...backlog })) busy++;
  return busy;
}

const slow = { plannedRun: runsOf(1)[0], run: { durationMs: 10_000 } };

test.each([
  ['a few short runs', { runs: runsOf(10) }, 1],
  ['a few short runs, and idle workers', { runs: runsOf(10), idle: 5 }, 5],
  ['some long runs', { runs: runsOf(6, LONG) }, 3],
  ['many long runs', { runs: runsOf(30, LONG) }, 8],
  ['many native runs', { runs: runsOf(300, NATIVE) }, 1],
  ['many shares', { shares: 100 }, 3],
  ['short runs behind one that hangs', { runs: runsOf(10), oldestMs: 2_000 }, 2],
  ['short runs of slow code', { runs: runsOf(10), ended: [slow] }, 2],
  ['short runs after a slow one from the cache', { runs: runsOf(10), ended: [{ ...slow, isCached: true }] }, 1],
])('%s: the workers that repay their start', (_, backlog, workers) => {
  expect(workersFor(backlog)).toBe(workers);
});
