import { expect, test } from 'vitest';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { folderWith } from '../../../cli/labs.ts';

function read(deadline: string): string | undefined {
  const config = JSON.stringify({ version: 1, grade: { latePolicy: { deadline, penaltyPerDay: 0.1 } } });
  return loadConfig(folderWith({ 'grading.config.json': config })).grade.latePolicy?.deadline;
}

test.each(['2026-10-01T23:59:00-04:00', '2026-10-01 23:59:00-04:00', '2026-10-01 23:59 -0400'])(
  'a deadline may be written as %s',
  (text) => expect(read(text)).toBe('2026-10-01T23:59:00-04:00'),
);

test.each(['2026-10-01', '2026-10-01 23:59', '2026-02-30T23:59:00Z'])('%s is refused with an example', (text) => {
  expect(() => read(text)).toThrow(`such as 2026-10-01T23:59:00-04:00, but got '${text}'`);
});
