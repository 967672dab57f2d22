import { expect, test } from 'vitest';
import { STEPS_END } from '../../src/testkit/lab-test/failure.ts';
import { repeatingAtLimit } from '../../src/verdict/judge-results.ts';

const PASSED = { status: 'passed', failure: null };
const FAILED = { status: 'failed', failure: { property: 'a leader is elected' } };
const OUT_OF_MEMORY = { status: 'oom', failure: {} };
const OUT_OF_TIME = { status: 'timeout', failure: { cause: 'cpu-limit' } };
const LONG_STEP = { status: 'livelock', failure: { property: STEPS_END } };

test.for([
  ['a pass', [PASSED], 'passed'],
  ['a failed check', [FAILED], 'failed'],
  ['a limit on the real clock', [{ ...OUT_OF_TIME, realClock: 'sockets' }], 'timeout'],
  ['too little memory, and then a pass', [OUT_OF_MEMORY, PASSED], 'passed'],
  ['too little CPU time, and then a pass', [OUT_OF_TIME, PASSED], 'passed'],
  ['a long step, and then a pass', [LONG_STEP, PASSED], 'passed'],
  ['a limit in both runs', [OUT_OF_TIME, OUT_OF_TIME], 'timeout'],
  ['a limit, and then a pass on the real clock', [OUT_OF_MEMORY, { ...PASSED, realClock: 'sockets' }], 'oom'],
])('an autograder settles %s', async ([, runs, status]) => {
  const seekingRaces = [];
  const { run } = await repeatingAtLimit({ seeksRaces: true }, async (plannedRun) => ({
    run: runs[seekingRaces.push(plannedRun.seeksRaces) - 1],
  }));
  expect([run.status, seekingRaces]).toEqual([status, [true, false].slice(0, runs.length)]);
});
