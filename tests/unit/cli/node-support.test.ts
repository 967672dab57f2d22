import { expect, it } from 'vitest';
import { oldNodeWarning } from '../../../src/cli/node-support.ts';

it.each([
  ['26.0.0', '2029-04-30'],
  ['27.0.0-alpha.1', '2030-04-30'],
  ['28.0.0', '2031-04-30'],
])('Node %s gets a warning only after %s', (version, lastDay) => {
  const lastMs = Date.parse(`${lastDay}T23:59:59.999Z`);
  expect(oldNodeWarning(version, new Date(lastMs))).toBeUndefined();
  expect(oldNodeWarning(version, new Date(lastMs + 1))).toContain(`no security updates since ${lastDay}`);
});
