import { describe, expect, test } from 'vitest';
import { runsOf } from '../../../src/plan/plan.ts';
import { isVaried } from '../../../src/verdict/planned-run.ts';
import { hasGo } from '../../go/has-go.ts';
import { expectSameRuns, PARTS, planOf } from '../../unit/plan/same-runs.ts';

describe.skipIf(!hasGo())('in Go', () => {
  test.each([{}, { seeds: 4 }])('labs test, ci and grade have the same runs with the config %j', (keys) => {
    expectSameRuns('Go', keys, PARTS);
  });

  test.each(['test', 'ci'])('labs %s pauses goroutines only with --search', (command) => {
    const pauses = (options) => runsOf(planOf(command, ['2B'], { language: 'Go', ...options })).some(isVaried);
    expect([pauses({}), pauses({ search: true })]).toEqual([false, true]);
  });
});
