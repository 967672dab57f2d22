import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runTests } from '../../../src/api/run-tests.ts';
import { withKeptScenarios, withStaffScenarios } from '../../../src/class/config/staff-scenarios.ts';
import { gradeSpecFor } from '../../../src/class/plan/grade-spec-for.ts';
import { rulesNotes } from '../../../src/class/plan/rules-notes.ts';
import { inFolder } from '../../../src/round/in-folder.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';
import { folderWith } from '../../cli/labs.ts';
import { plannedChange } from '../../pull-requests/planned-change.ts';
import { commit } from '../../pull-requests/repository.ts';
import { scenarioFile, smallConfig } from '../../user-scenarios.ts';

const naming = (file, more = {}) => JSON.stringify({ version: 1, scenarios: [{ file, points: 2 }], ...more });

const top = folderWith({
  'staff/grading.config.json': naming('staff.scenario.ts'),
  'staff/staff.scenario.ts': scenarioFile('raft/log/staff'),
  'staff/typo.json': naming('staff.scenario.ts', { hidden: ['2B/staf'] }),
  'staff/withheld.json': naming('absent.scenario.ts', { hidden: ['raft/log/secret'] }),
  'staff/roster.csv': 'id,path\ngus,../gus\n',
  'gus/grading.config.json': naming('named.scenario.ts'),
  'gus/named.scenario.ts': scenarioFile('raft/log/named'),
  'gus/src/go.mod': 'module 6.824\n',
  'gus/src/raft/raft.go': 'package raft\n',
  // A single handout would be taken for the code of the folder above it.
  'hal/src/go.mod': 'module 6.824\n',
  'hal/src/raft/raft.go': 'package raft\n',
  'ann/.git/HEAD': '',
  'ann/grading.config.json': naming('named.scenario.ts', { submission: 'code' }),
  'ann/named.scenario.ts': scenarioFile('raft/log/named'),
  'ann/code/raft.ts': '',
  'ann/code/own.scenario.ts': scenarioFile('raft/log/own'),
  'ann/code/of-another-tool.scenario.ts': 'throw 1;',
  'ann/code/class/bob/deep.scenario.ts': scenarioFile('raft/log/deep'),
});
const config = join(top, 'staff', 'grading.config.json');

test('a folder stands for the scenarios in it', async () => {
  const { tests } = await inFolder(join(top, 'ann'), () => makePlan('list', ['code'], {}));
  expect(tests.map(({ test }) => test.id)).toEqual(['2B/own']);
});

test.for([
  ['list', 'ann', {}, { '2B/named': 2, '2B/own': 0 }],
  ['list', 'ann', { suite: 'course' }, { '2B/named': 2, '2B/own': 0 }],
  ['list', 'ann', { host: 'process' }, { '2B/named': 2, '2B/own': 0 }],
  ['list', 'ann', { strictIsolation: true, submission: 'code' }, { '2B/named': 2 }],
  ['list', '.', {}, {}],
  ['list', '.', { submission: 'ann/code' }, {}],
  ['list', 'staff', { submission: '../ann/code' }, { '2B/staff': 2 }],
  ['list', 'ann', { host: 'process', submission: 'code', config }, { '2B/staff': 2 }],
  ['list', 'staff', { host: 'process', config: '../ann/grading.config.json' }, { '2B/named': 2 }],
  ['list', '.', { host: 'process', submission: 'gus/src/raft', config: 'gus/grading.config.json' }, {}],
  ['list', '.', { submission: 'gus/src' }, {}],
  ['list', 'gus', { submission: 'src' }, { '2B/named': 2 }],
  ['list', 'staff', { submission: '../ann/code', config: 'withheld.json' }, { '2B/staff': 0 }],
  ['ci', 'ann', {}, { '2B/named': 2, '2B/own': 0 }],
  ['ci', 'ann', { submission: 'code', config }, { '2B/staff': 2 }],
  ['ci', 'ann', { host: 'vm' }, { '2B/named': 2, '2B/own': 0 }],
  ['ci', 'ann', { host: 'vm', base: 'main' }, { '2B/named': 2, '2B/own': 0 }],
  ['ci', 'ann/code', { config: '../grading.config.json', submission: '.' }, { '2B/named': 2, '2B/own': 0 }],
  ['ci', 'ann/code', { findCode: true, submission: '.', config }, { '2B/staff': 2 }],
])('labs %s in %s with %j has the scenarios %j', async ([command, cwd, options, expected]) => {
  const { tests } = await inFolder(join(top, cwd), () => makePlan(command, ['raft/log'], options));
  const scenarios = tests.filter(({ test }) => test.scenario);
  expect(Object.fromEntries(scenarios.map(({ test, points }) => [test.id, points]))).toEqual(expected);
});

test.for([
  [[], {}, []],
  [[], { config: 'grading.config.json', submission: 'code' }, []],
  [['code/own.scenario.ts'], {}, ['2B/own']],
  [[], { host: 'vm' }, ['2B/named', '2B/own']],
  [[], { base: 'main' }, ['2B/named', '2B/own']],
  [[], { submission: 'code', config }, ['2B/staff']],
  [[], { findCode: true, submission: 'code', config }, ['2B/staff']],
])('the plan of labs ci 2B %j with %j requires the scenarios %j', async ([names, options, expected]) => {
  const { tests } = await inFolder(join(top, 'ann'), () => makePlan('ci', ['raft/log', ...names], options));
  expect(tests.flatMap(({ test, isRequired }) => (test.scenario && isRequired ? test.id : []))).toEqual(expected);
});

const LINK_TO_CLASS = 'everybody';

test.for([
  ['test', '.', 'eve/g.json', '..', {}, 'refused'],
  ['test', '.', 'eve/g.json', '/', {}, 'refused'],
  ['test', '.', 'eve/g.json', '../src', {}, 'refused'],
  ['test', '.', 'eve/g.json', LINK_TO_CLASS, {}, 'refused'],
  ['test', 'eve', undefined, '..', {}, 'refused'],
  ['ci', 'eve', undefined, '../..', {}, 'refused'],
  ['ci', 'eve', undefined, '../..', { host: undefined }, 'refused'],
  ['ci', '.', 'eve/g.json', '..', { findCode: true }, 'refused'],
  ['ci', '.', 'eve/g.json', '..', {}, 'planned'],
  ['test', '.', 'eve/g.json', '.', {}, 'planned'],
  ['test', '.', 'eve/g.json', '../bob', {}, 'planned'],
  ['test', '.', 'eve/g.json', '..', { submission: '.' }, 'planned'],
  ['test', '.', 'eve/g.json', '..', { host: 'vm' }, 'planned'],
])(
  'in the sandbox, labs %s in %s with the config %s, whose submission is %s, and with %j is %s',
  async ([command, cwd, config, submission, more, expected]) => {
    const text = JSON.stringify({ version: 1, submission });
    const files = { '.git/HEAD': '', 'raft.ts': '', 'bob/raft.ts': '', 'eve/raft.ts': '' };
    const folder = folderWith({ ...files, [config ?? 'eve/grading.config.json']: text });
    if (submission === LINK_TO_CLASS) symlinkSync(folder, join(folder, 'eve', LINK_TO_CLASS), 'junction');
    const plan = inFolder(join(folder, cwd), async () =>
      makePlan(command, ['2A'], { host: 'process', config, ...more }),
    );
    if (expected === 'refused') await expect(plan).rejects.toThrow('would let sandboxed code import everything in');
    else expect((await plan).tests).not.toEqual([]);
  },
);

test('labs ci goes on without a scenario of the workspace that does not load', async () => {
  const cwd = folderWith({ 'raft.ts': '', 'a.scenario.ts': scenarioFile('raft/log/a', '(') });
  const { workspace } = await inFolder(cwd, () => makePlan('ci', ['raft/log'], {}));
  expect(workspace.config.skippedScenarios).toEqual([expect.stringContaining('a.scenario.ts does not load')]);
});

test('in the sandbox, labs test warns of a scenario that does not load, and goes on', async () => {
  const cwd = folderWith({ 'raft.ts': '', 'a.scenario.ts': scenarioFile('raft/log/a', '(') });
  const planFor = (name) => inFolder(cwd, async () => makePlan('test', [name], { host: 'process' }));
  const { workspace } = await planFor('2A/initial-election');
  expect(workspace.config.warnings).toEqual([expect.stringContaining('a.scenario.ts does not load')]);
  await expect(planFor('a.scenario.ts')).rejects.toThrow('has no scenario that this command can run');
});

const staffConfig = (text, more) =>
  loadConfig(
    folderWith({ 'grading.config.json': naming('a.scenario.ts', more), ...(text && { 'a.scenario.ts': text }) }),
  );

test.for([
  ['there is no such file', undefined],
  ['already the name of one of our tests', scenarioFile('raft/log/backup')],
  ['cannot be combined with a handout', undefined, { handout: '.', hidden: ['a.scenario.ts'] }],
  ['matches no scenario', scenarioFile('raft/log/mine'), { hidden: ['2B/mien'] }],
])('grading is refused with "%s"', ([words, text, more]) => {
  expect(() => withStaffScenarios(staffConfig(text, more))).toThrow(words);
});

test.for([
  [['src'], undefined],
  [[], ['../staff/roster.csv']],
])('grading %j with the rosters %j refuses a student’s config', async ([submissions, roster]) => {
  const grading = inFolder(join(top, 'gus'), async () =>
    gradeSpecFor([undefined], { options: { roster }, submissions }),
  );
  await expect(grading).rejects.toThrow('lies among the submitted files');
});

test('an import from a submission is refused, also once it is cached', () => {
  const folder = folderWith({
    'grading.config.json': naming('a.scenario.ts'),
    'a.scenario.ts': `import './ann/constants.ts'; ${scenarioFile('raft/log/mine')}`,
    'ann/constants.ts': '',
  });
  const grade = (...submissions) => withStaffScenarios(loadConfig(folder), { submissions });
  expect(() => grade(join(folder, 'ann'))).toThrow('comes with the code under test');
  expect(grade().scenarioFiles).toHaveLength(1);
  expect(() => grade(join(folder, 'ann'))).toThrow('comes with the code under test');
});

test('grading names its config, its scenarios and the totals that differ from the default', () => {
  const { spec } = gradeSpecFor([undefined], { options: { config, parts: '2A,2B' } });
  expect(rulesNotes(spec, config)).toEqual([
    `grading with the config ${config}`,
    'the scenario 2B/staff (staff.scenario.ts) is worth 2 points',
    expect.stringMatching(/^part 2B has \d+ points instead of the default \d+$/),
  ]);
});

test('a change’s new, edited and broken scenarios are reported, and only the base’s are required', async () => {
  const files = { 'raft.ts': '', 'a.scenario.ts': scenarioFile('raft/election/a'), ...configWith() };
  const changes = {
    'a.scenario.ts': scenarioFile('raft/election/a', 'cluster.heal();'),
    ...second('b', 'cluster.heal();'),
    'c.scenario.ts': scenarioFile('raft/election/c', '('),
  };
  const isUndecided = ({ test }) => test.scenario?.script.code.includes('heal');
  const { required, document } = await plannedChange(commit(folderWith(files)), changes, { base: 'HEAD', isUndecided });
  expect(required).toEqual(['2A/initial-election', '2A/a']);
  expect(document.parts[0].tests.map(({ status }) => status)).toEqual(['passed', 'passed', 'inconclusive']);
  expect(document.unjudged.join()).toMatch(/c.scenario.ts does not load.*2A.a does not pass.*2A.b does not pass/);
});

test('labs ci refuses a misspelled pattern in the staff’s config', async () => {
  const options = { submission: 'code', config: '../staff/typo.json' };
  await expect(inFolder(join(top, 'ann'), async () => makePlan('ci', [], options))).rejects.toThrow(
    'matches no scenario',
  );
});

const configWith = (file, more) => ({
  'grading.config.json': smallConfig({ scenarios: file && [{ file, points: 2 }], ...more }),
});
const second = (name, body) => ({ 'b.scenario.ts': scenarioFile(`raft/election/${name}`, body) });

test.for([
  ['corrects a syntax error', second('b', '('), second('b'), /base not run: b.scenario.ts does not load/],
  ['corrects a repeated name', second('a'), second('b'), /base not run: .*already the name/],
  ['adds a forgotten file', configWith('b.scenario.ts'), second('b'), /base not run: .*no such file/],
  [
    'lacks a hidden file',
    configWith('b.scenario.ts', { hidden: ['2A/b'] }),
    {},
    /^Scenarios not run: .*no such file.$/,
  ],
  ['removes an entry', configWith('a.scenario.ts'), configWith(), /^2A.a: no longer named/],
  ['keeps the suite course', configWith(undefined, { suite: 'course' }), {}, /^$/],
])('a change that %s has to pass the base’s working scenarios', async ([, before, after, words]) => {
  const files = { 'raft.ts': '', 'a.scenario.ts': scenarioFile('raft/election/a'), ...configWith(), ...before };
  const { required, weakened, document } = await plannedChange(commit(folderWith(files)), after);
  expect(required).toContain('2A/a');
  expect([...weakened, ...(document.unjudged ?? [])].join('\n')).toMatch(words);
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
