import { describe, expect, test } from 'vitest';
import { runsOf } from '../../../src/round/plan/plan.ts';
import { isVaried } from '../../../src/runner/verdict/run-result.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { expectSameRuns, PARTS, planOf } from '../../unit/round/plan/same-runs.ts';

describe.skipIf(!hasGo())('in Go', () => {
  test.each([{}, { seeds: 4 }])('labs test, ci and grade have the same runs with the config %j', (keys) => {
    expectSameRuns('Go', keys, PARTS);
  });

  test.each(['test', 'ci'])('labs %s pauses goroutines only with --search', (command) => {
    const pauses = (options) => runsOf(planOf(command, ['2B'], { language: 'Go', ...options })).some(isVaried);
    expect([pauses({}), pauses({ search: true })]).toEqual([false, true]);
  });

  test('beside the course’s tests, only our versions of the long ones do without the race detector', () => {
    const setting = { keys: { course: '2026' }, submission: handout2026(), seeds: '1' };
    const unwatched = (name, options = {}) =>
      runsOf(planOf('test', [name], { ...setting, ...options })).filter(
        ({ test, seeksRaces }) => !test.original && !seeksRaces,
      );
    const spared = unwatched('4B').map(({ test }) => test);
    expect(new Set(spared.map(({ isLong, isExtra }) => isLong && !isExtra))).toEqual(new Set([true]));
    expect([unwatched(spared[0].id), unwatched('4B', { originals: false })]).toEqual([[], []]);
  });
});
