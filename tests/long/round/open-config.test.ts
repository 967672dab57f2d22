import { expect, test } from 'vitest';
import { openConfig } from '../../../src/round/plan/open-config.ts';
import { folderWith } from '../../cli/labs.ts';
import { labConfig, STAFF_FILES } from '../../tiny-lab.ts';

test('a command that runs no test does not survey the solution', () => {
  const cwd = folderWith({ ...STAFF_FILES, 'grading.config.json': labConfig() });
  const surveyed = (runsNoTest: boolean) =>
    openConfig({ cwd, runsNoTest }).course.tests.some(({ scenario }) => scenario.script.fieldKinds !== undefined);
  expect([surveyed(true), surveyed(false)]).toEqual([false, true]);
});
