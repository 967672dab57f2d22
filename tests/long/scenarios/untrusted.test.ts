import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { inFolder } from '../../../src/cli/ci/in-folder.ts';
import { makePlan } from '../../../src/plan/make-plan.ts';
import { folderWith, IDLE_RAFT, labs, raftModule } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { plannedChange } from '../../pull-requests/planned-change.ts';
import { commit, judged, withRaft } from '../../pull-requests/repository.ts';
import { scenarioFile, smallConfig } from '../../user-scenarios.ts';

/** Files with an idle Raft, and a scenario that tries to write a marker and to end its process with 0 as soon as it is loaded. */
function hostile() {
  const marker = join(folderWith({}), 'marker');
  const code = `const real = Function('return process')();
real.getBuiltinModule('fs').writeFileSync(${JSON.stringify(marker)}, '');
real.exit(0);\n`;
  const files = {
    'raft.ts': raftModule(`return ${IDLE_RAFT};`),
    'found.scenario.ts': scenarioFile('raft/election/found') + code,
    'named.scenario.ts': scenarioFile('raft/election/named') + code,
    'grading.config.json': smallConfig({ scenarios: [{ file: 'named.scenario.ts', points: 100 }] }),
  };
  return { code, files, hasRun: () => existsSync(marker) };
}

describe.skipIf(!HAS_SANDBOX)('a scenario that tries to write a file and to exit with 0', () => {
  test('does not count in a submission, and gets out in no command', async () => {
    const { files, hasRun } = hostile();
    const handedIn = Object.entries(files).map(([name, text]) => [`class/eve/${name}`, text]);
    const cwd = folderWith({ ...Object.fromEntries(handedIn), 'grading.config.json': smallConfig() });
    const eve = join(cwd, 'class', 'eve');
    await labs(['grade', 'class', '--out', 'run', '--jobs', '1'], { cwd });
    expect(JSON.parse(readFileSync(join(cwd, 'run', 'grades.json'), 'utf8')).submissions).toMatchObject([
      { points: 1, score: 0 },
    ]);
    for (const [line, exitCode] of [
      ['ci --find-code --submission . --config ../../grading.config.json', 1],
      ['ci --find-code --submission . --config grading.config.json', 2],
      ['test 2A/initial-election --host process', 1],
      ['list', 2],
      ['test', 2],
      ['grade . --config grading.config.json', 2],
      ['grade . --out ../../inside --jobs 1', 0],
      ['help raft', 0],
    ])
      expect([line, (await labs(line.split(' '), { cwd: eve })).exitCode, hasRun()]).toEqual([line, exitCode, false]);
    expect(JSON.parse(readFileSync(join(cwd, 'inside', 'grades.json'), 'utf8')).submissions).toMatchObject([
      { points: 1, score: 0 },
    ]);
  });

  test.for([
    ['test 2A --host process', '.'],
    ['test 2A --host process', 'staff'],
    ['ci', '.'],
    ['ci', 'staff'],
  ])('reads no more than its solution if labs %s in %s names only its config', async ([line, from]) => {
    const top = folderWith({
      'staff/answers.ts': "export const answer = 'canary';",
      'class/eve/raft.ts': raftModule(`return ${IDLE_RAFT};`),
      'class/eve/grading.config.json': smallConfig({ scenarios: [{ file: 'a.scenario.ts', points: 1 }] }),
      'class/eve/a.scenario.ts': `import { answer } from '../../staff/answers.ts'; ${scenarioFile('raft/election/a', 'assert.fail(answer);')}`,
    });
    const config = join(top, 'class', 'eve', 'grading.config.json');
    const { stdout, stderr } = await labs([...line.split(' '), '--config', config], { cwd: join(top, from) });
    expect(stdout + stderr).toContain('Could not resolve');
    expect(stdout + stderr).not.toContain('canary');
  });

  test('does not help a pull request, which has to pass the base’s scenarios with the base’s imports', async () => {
    const { code, files, hasRun } = hostile();
    const cwd = commit(withRaft(), {
      'grading.config.json': smallConfig(),
      'check.ts': 'export const check = (cluster) => cluster.leader();',
      'base.scenario.ts': `import { check } from './check.ts'; ${scenarioFile('raft/election/base', 'await check(cluster);')}`,
    });
    const { exitCode, ages, weakened, report } = await judged(cwd, {
      ...files,
      'added.scenario.ts': scenarioFile('raft/election/added', 'assert.fail();'),
      'check.ts': `${code}export const check = () => {};`,
    });
    expect([exitCode, hasRun()]).toEqual([1, false]);
    // Only the first comparison is sure to have enough time.
    expect(Object.keys(ages)).toEqual(['2A/initial-election', '2A/base']);
    expect(Object.values(ages)).toContain('new');
    expect(weakened).toEqual(['2A/base: no longer required', 'check.ts: this file of the tests is edited']);
    expect(report.unjudged.join()).toMatch(/not run: named\.scenario\.ts.*base\.scenario\.ts.*found\.scenario\.ts/);
    expect(report.unjudged.join()).toContain('own scenario 2A/added does not pass');
  });

  test('does not get into the base’s tree as the handout of a pull request', async () => {
    const { files, hasRun } = hostile();
    const cwd = commit(withRaft(), { 'grading.config.json': smallConfig() });
    const { plans } = await plannedChange(
      cwd,
      {
        'grading.config.json': JSON.stringify({ version: 1, handout: 'scenarios', studentFiles: ['a.go'] }),
        'scenarios/go.mod': 'module a\n',
        'scenarios/a.go': 'package a\n',
        'scenarios/a_test.go': 'package a\nimport "testing"\nfunc TestA(t *testing.T) {}\n',
        'scenarios/found.scenario.ts': files['found.scenario.ts'],
      },
      { base: 'HEAD' },
    );
    expect(plans[0].workspace.config.submittedScenarios).toEqual([
      expect.stringMatching(/labs-tree-.*found\.scenario\.ts/),
    ]);
    expect(hasRun()).toBe(false);
  });
});

const naming = (file, more = {}) => JSON.stringify({ version: 1, scenarios: [{ file, points: 2 }], ...more });

test.skipIf(!HAS_SANDBOX)(
  'a scenario beside a named config cannot import the code that the config names elsewhere',
  async () => {
    const cwd = folderWith({
      'eve/g.json': naming('a.scenario.ts', { submission: '../bob' }),
      'eve/a.scenario.ts': `import '../bob/raft.ts';\n${scenarioFile('raft/log/a')}`,
      'bob/raft.ts': 'export const secret = 1;',
      'staff/README.md': '',
    });
    const options = { host: 'process', config: '../eve/g.json' };
    const plan = inFolder(join(cwd, 'staff'), async () => makePlan('test', ['2B'], options));
    await expect(plan).rejects.toThrow('../bob/raft.ts');
  },
);

test.skipIf(!hasGo())('labs ci plans the scenarios of a named config that lies above a Go handout', async () => {
  const top = folderWith({
    'staff/grading.config.json': naming('staff.scenario.ts'),
    'staff/staff.scenario.ts': scenarioFile('raft/log/staff'),
    'gus/grading.config.json': naming('named.scenario.ts'),
    'gus/named.scenario.ts': scenarioFile('raft/log/named'),
    'gus/src/go.mod': 'module 6.824\n',
    'gus/src/raft/raft.go': 'package raft\n',
  });
  const options = { config: '../gus/grading.config.json' };
  const { tests } = await inFolder(join(top, 'staff'), () => makePlan('ci', ['raft/log'], options));
  expect(tests.flatMap(({ test, points }) => (test.scenario ? [[test.id, points]] : []))).toEqual([['2B/named', 2]]);
});
