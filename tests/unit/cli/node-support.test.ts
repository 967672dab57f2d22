import { expect, it } from 'vitest';
import { oldNodeWarning } from '../../../src/cli/node-support.ts';

it.each([
  ['20.19.0', '2026-04-30'],
  ['21.7.3', '2024-06-01'],
  ['22.12.0', '2027-04-30'],
  ['24.0.0', '2028-04-30'],
  ['25.1.0', '2026-06-01'],
  ['26.0.0', '2029-04-30'],
  ['27.0.0-alpha.1', '2030-04-30'],
  ['28.0.0', '2031-04-30'],
])('Node %s gets a warning only after %s', (version, lastDay) => {
  const lastMs = Date.parse(`${lastDay}T23:59:59.999Z`);
  expect(oldNodeWarning(version, new Date(lastMs))).toBeUndefined();
  expect(oldNodeWarning(version, new Date(lastMs + 1))).toContain(`no security updates since ${lastDay}`);
});
