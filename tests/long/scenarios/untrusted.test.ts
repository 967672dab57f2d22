import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { inFolder } from '../../../src/round/in-folder.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { folderWith, IDLE_RAFT, labs, raftModule } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { writeFiles } from '../../hand-ins.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { plannedChange } from '../../pull-requests/planned-change.ts';
import { commit, judged, withRaft } from '../../pull-requests/repository.ts';
import { LAB_TS, labConfig, PUBLIC_FILES, STAFF_FILES, tally } from '../../tiny-lab.ts';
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

describe.skipIf(!HAS_SANDBOX)('a lecturer’s lab', () => {
  const within = (folder, files) => Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]);

  test('cannot come from a submission, and a submission’s own gets out in no command', async () => {
    const { code, hasRun } = hostile();
    const files = { ...PUBLIC_FILES, 'tally.ts': tally(''), 'lab/lab.ts': LAB_TS + code };
    const cwd = folderWith({ ...PUBLIC_FILES, ...Object.fromEntries(within('class/eve', files)) });
    writeFiles(cwd, { 'borrowed.json': labConfig({ labs: ['class/eve/lab'] }) });
    for (const [line, exitCode, words] of [
      ['grade . --out ../../run --jobs 1', 0, '2'],
      ['ci --find-code --submission . --config ../../grading.config.json', 1, 'crashes/restart'],
      ['ci --find-code --submission . --config grading.config.json', 2, 'among the submitted files'],
      ['grade . --config grading.config.json', 2, 'among the submitted files'],
      ['grade .. --config ../../borrowed.json', 2, 'among the submitted files'],
      ['ci', 2, 'lab.ts:27'],
      ['list', 2, 'lab.ts:27'],
      ['help raft', 0, 'Raft'],
    ]) {
      const run = await labs(line.split(' '), { cwd: join(cwd, 'class', 'eve') });
      expect([line, run.exitCode, run.stdout + run.stderr, hasRun()]).toEqual([
        line,
        exitCode,
        expect.stringContaining(words),
        false,
      ]);
    }
    expect(JSON.parse(readFileSync(join(cwd, 'run', 'grades.json'), 'utf8')).submissions).toMatchObject([
      { points: 5, score: 2 },
    ]);
  });

  test('in a student’s workspace reads nothing outside of it', async () => {
    const files = { ...PUBLIC_FILES, 'tally.ts': tally(), 'lab/lab.ts': `import '../../answers.ts'; ${LAB_TS}` };
    const top = folderWith({ 'answers.ts': "throw new Error('canary');", ...Object.fromEntries(within('eve', files)) });
    const { stderr } = await labs(['ci'], { cwd: join(top, 'eve') });
    expect(stderr).toContain('Could not resolve');
    expect(stderr).not.toContain('canary');
  });

  test('gives hostile code no points, and no way out', async () => {
    const { code, hasRun } = hostile();
    const attacks = {
      escapes: tally(code),
      imports: `import '../../lab/solution/tally.ts'; ${tally()}`,
      loops: tally('for (;;);'),
      // The test must not die of what it is given.
      floods: tally("return 'x'.repeat(2e6);"),
      confuses: tally('return JSON.parse(\'{"__proto__":{"then":1},"toString":null}\');'),
    };
    const handedIn = Object.entries(attacks).map(([id, text]) => [`class/${id}/tally.ts`, text]);
    const config = labConfig({ limits: { stepCpuMs: 1_500 }, grade: { parts: ['adding'] } });
    const cwd = folderWith({ ...STAFF_FILES, ...Object.fromEntries(handedIn), 'grading.config.json': config });
    await labs(['grade', 'class', '--out', 'run', '--jobs', '1'], { cwd });
    const { submissions } = JSON.parse(readFileSync(join(cwd, 'run', 'grades.json'), 'utf8'));
    const marks = submissions.map(({ id, tests }) => [id, tests.map(({ earned }) => earned)]);
    expect([marks, hasRun()]).toEqual([
      Object.keys(attacks)
        .sort()
        .map((id) => [id, [0]]),
      false,
    ]);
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
