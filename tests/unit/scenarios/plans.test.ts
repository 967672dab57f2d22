import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runTests } from '../../../src/api/run-tests.ts';
import { inFolder } from '../../../src/cli/ci/in-folder.ts';
import { withKeptScenarios, withStaffScenarios } from '../../../src/cli/grade/staff-scenarios.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { makePlan } from '../../../src/plan/make-plan.ts';
import { folderWith } from '../../cli/labs.ts';
import { scenarioFile } from '../../user-scenarios.ts';

const naming = (file, more = {}) => JSON.stringify({ version: 1, scenarios: [{ file, points: 2 }], ...more });

const top = folderWith({
  'staff/grading.config.json': naming('staff.scenario.ts'),
  'staff/staff.scenario.ts': scenarioFile('raft/log/staff'),
  'ann/.git/HEAD': '',
  'ann/grading.config.json': naming('named.scenario.ts', { submission: 'code' }),
  'ann/named.scenario.ts': scenarioFile('raft/log/named'),
  'ann/code/raft.ts': '',
  'ann/code/own.scenario.ts': scenarioFile('raft/log/own'),
  'ann/code/of-another-tool.scenario.ts': 'throw 1;',
  'ann/code/class/bob/deep.scenario.ts': scenarioFile('raft/log/deep'),
});
const config = join(top, 'staff', 'grading.config.json');

test.for([
  ['list', 'ann', {}, { '2B/named': 2, '2B/own': 0 }],
  ['list', 'ann', { suite: 'course' }, { '2B/named': 2 }],
  ['list', 'ann', { host: 'process' }, {}],
  ['list', 'ann', { strictIsolation: true, submission: 'code' }, {}],
  ['list', '.', {}, {}],
  ['list', '.', { submission: 'ann/code' }, {}],
  ['list', 'staff', { submission: '../ann/code' }, { '2B/staff': 2 }],
  ['list', 'ann', { host: 'process', submission: 'code', config }, { '2B/staff': 2 }],
  ['ci', 'ann', {}, {}],
  ['ci', 'ann', { host: 'vm' }, { '2B/named': 2, '2B/own': 0 }],
  ['ci', 'ann', { host: 'vm', base: 'main' }, {}],
  ['ci', 'ann/code', { config: '../grading.config.json', submission: '.' }, {}],
  ['ci', 'ann/code', { findCode: true, submission: '.', config }, { '2B/staff': 2 }],
])('labs %s in %s with %j has the scenarios %j', async ([command, cwd, options, expected]) => {
  const { tests } = await inFolder(join(top, cwd), () => makePlan(command, ['raft/log'], options));
  const scenarios = tests.filter(({ test }) => test.scenario);
  expect(Object.fromEntries(scenarios.map(({ test, points }) => [test.id, points]))).toEqual(expected);
  expect(scenarios.every(({ isRequired }) => isRequired)).toBe(true);
});

const staffConfig = (text, more) =>
  loadConfig(
    folderWith({ 'grading.config.json': naming('a.scenario.ts', more), ...(text && { 'a.scenario.ts': text }) }),
  );

test.for([
  ['there is no such file', undefined],
  ['already the name of one of our tests', scenarioFile('raft/log/backup')],
  ['matches no scenario', scenarioFile('raft/log/mine'), { hidden: ['2B/mien'] }],
])('grading is refused with "%s"', ([words, text, more]) => {
  expect(() => withStaffScenarios(staffConfig(text, more))).toThrow(words);
});

test('a recount keeps the code of the run’s scenarios, and takes their points and hiding from the config', () => {
  const saved = withStaffScenarios(loadConfig(join(top, 'staff'))).scenarioFiles;
  const more = { scenarios: [{ file: 'a.scenario.ts', points: 7 }], hidden: ['2B/st*'] };
  const { course, warnings } = withKeptScenarios(
    staffConfig(scenarioFile('raft/log/staff', 'cluster.heal();'), more),
    saved,
  );
  const { scenario } = course.tests.find(({ id }) => id === '2B/staff');
  expect(scenario).toMatchObject({ script: saved[0].script, points: 7, isHidden: true });
  expect(warnings).toEqual([expect.stringContaining('keeps its own copy')]);
});

test('runTests refuses a misspelled option', async () => {
  await expect(runTests('2A', { sedes: 3 })).rejects.toThrow("no option 'sedes'");
});
