import { expect, test } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import type { Policy } from '../../../../src/harness/variation.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { overridesForAnyConfig, replayLine } from '../../../../src/runner/execution/replay-line.ts';
import { parseToken } from '../../../../src/runner/execution/token.ts';

const COURSE = findCourse('2022');

test.each<[Policy, string, string]>([
  [{}, '', ' --suite all --no-strict --no-race'],
  [{ checks: 'course' }, ' --suite course', ' --suite course --no-strict --no-race'],
  [{ checks: 'strict', races: 'failure' }, ' --strict --race', ' --strict --race'],
])('a line names the policy %j, and overrides what a config may say', (variation, alone, besideConfig) => {
  const plannedRun = { ...parseToken(COURSE, '2B/backup@1'), variation };
  expect(replayLine(plannedRun, { overrides: [] })).toBe(`labs replay 2B/backup@1v${EDITION}${alone}`);
  expect(replayLine(plannedRun, { overrides: overridesForAnyConfig(true) })).toBe(
    `labs replay 2B/backup@1v${EDITION}${besideConfig}`,
  );
});

test.each(['', 'v1', `v${EDITION}`, `v${EDITION + 1}`])(
  'the line of the token @1%s names the edition that has run',
  (edition) => {
    const end = '~delays.3~without.2.9-31';
    expect(replayLine(parseToken(COURSE, `2B/backup@1${edition}${end}`), { overrides: [] })).toBe(
      `labs replay 2B/backup@1v${EDITION}${end}`,
    );
  },
);

test('a line quotes what a shell would split or expand', () => {
  const plannedRun = { ...parseToken(COURSE, '2B/backup@1'), file: 'my run.json' };
  expect(replayLine(plannedRun, { submission: '~a', with: ['raft=~/b'], overrides: [] }, 'explain')).toBe(
    "labs explain 'my run.json' --submission '~a' --with 'raft=~/b'",
  );
});
