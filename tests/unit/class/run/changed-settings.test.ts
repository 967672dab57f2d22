import { expect, test } from 'vitest';
import { changedSettings } from '../../../../src/class/run/changed-settings.ts';
import { SPEC } from '../grades/small-class.ts';

const due = (deadline: string) => ({ ...SPEC, latePolicy: { deadline } });

test.each([
  ['2026-10-02T03:59:00Z', 0],
  ['2026-10-02T05:59:00.000+02:00', 0],
  ['2026-10-01T23:59:00Z', 1],
])('the deadline %s differs from 23:59 in New York in %i settings', (deadline, count) => {
  expect(changedSettings(due('2026-10-01T23:59:00-04:00'), due(deadline))).toHaveLength(count);
});
