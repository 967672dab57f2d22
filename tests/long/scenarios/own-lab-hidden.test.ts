import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { openLabs } from '../../../src/api/open-labs.ts';
import { filesBelow } from '../../../src/base/files-below.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, reportedRuns } from '../../cli/labs.ts';
import { writeFiles } from '../../hand-ins.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { HIDDEN_TS, LAB_TS, labConfig, PUBLIC_FILES, SECRET, tally } from '../../tiny-lab.ts';
import { scenarioFile } from '../../user-scenarios.ts';

const EXPORT = 'export classroom50 --out out';
const HAND_OUT = 'init out --lab lab';

/** The first part has only a hidden test. */
const WITH_EXAM = {
  'lab/lab.ts': LAB_TS.replace('parts: { ', `parts: { exam: { title: "Ann's exam" }, `),
  'lab/hidden.ts': HIDDEN_TS.replace('crashes/twice', 'exam/twice'),
};

function courseWith(files) {
  const cwd = folderWith({ ...PUBLIC_FILES, 'lab/hidden.ts': HIDDEN_TS, ...files });
  const out = join(cwd, 'out');
  const run = async (line, from = cwd) => {
    const result = await labs(line.split(' '), { cwd: from });
    return { ...result, stderr: result.stderr.replaceAll(/\s+/g, ' ') };
  };
  const leaks = () => filesBelow(out).filter((path) => readFileSync(join(out, path), 'utf8').includes(SECRET));
  return { cwd, out, run, leaks };
}

function staffFilesIn(archive) {
  const paths = execFileSync('tar', ['-tzf', archive], { encoding: 'utf8' }).split('\n');
  expect(paths).toContain('package/templates/lab/pb/lab.ts');
  return paths.filter((path) => /templates\/lab\/.*(solution|hidden|bugs)/.test(path));
}

describe.skipIf(!HAS_SANDBOX)('what students can read', () => {
  test('has no hidden test in Classroom 50, which grades the others', async () => {
    const points = { exam: { points: 40, tests: { 'exam/twice': 40 } } };
    const { out, run, leaks } = courseWith({ ...WITH_EXAM, 'grading.config.json': labConfig({ parts: points }) });
    expect((await run(EXPORT)).stderr).toContain('hidden tests, which have 40 of the 45 points: exam/twice');
    expect([leaks(), staffFilesIn(join(out, 'labs.tgz'))]).toEqual([[], []]);
    expect(readFileSync(join(out, 'labs.env'), 'utf8')).toContain('LABS_PARTS="adding crashes"');
    const student = folderWith({ 'tally.ts': tally() });
    const graded = await run(`ci adding crashes --config ${join(out, 'grading.config.json')} --submission .`, student);
    expect(graded).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('5 of 5 points') });
  });

  test('has no hidden scenario in Classroom 50', async () => {
    const scenarios = ['open', 'secret'].map((name) => ({ file: `${name}.scenario.ts`, points: 2 }));
    const { out, run, leaks } = courseWith({
      'grading.config.json': JSON.stringify({ version: 1, scenarios, hidden: ['secret.scenario.ts'] }),
      'open.scenario.ts': scenarioFile('raft/election/open'),
      'secret.scenario.ts': scenarioFile('raft/election/secret', `// ${SECRET}`),
    });
    expect((await run('export classroom50 2A --out out')).stderr).toMatch(/have 2 of the \d+ points: 2A\/secret/);
    expect([leaks(), filesBelow(join(out, 'scenarios'))]).toEqual([[], ['open.scenario.ts']]);
  });

  const HIDDEN_BY_CONFIG = { 'grading.config.json': labConfig({ hidden: ['restart'] }) };
  const IMPORTS_HIDDEN = {
    'grading.config.json': labConfig({ scenarios: [{ file: 'more.scenario.ts', points: 1 }] }),
    'more.scenario.ts': `import './lab/hidden.ts'; import { lab } from './lab/lab.ts'; lab.test('adding/more', async () => {});`,
  };
  const HIDDEN_GO_TEST = {
    'grading.config.json': JSON.stringify({ version: 1, handout: 'go', studentFiles: ['kv.go'], hidden: ['TestB'] }),
    'go/go.mod': 'module kv\ngo 1.19\n',
    'go/kv.go': 'package kv\n',
    'go/kv_test.go': 'package kv\nimport "testing"\nfunc TestA(t *testing.T) {}\nfunc TestB(t *testing.T) {}\n',
  };
  test.for([
    [HAND_OUT, 'lab/lab.ts:20: the config hides tally/crashes/restart', HIDDEN_BY_CONFIG],
    [EXPORT, 'lab/lab.ts:20: the config hides tally/crashes/restart', HIDDEN_BY_CONFIG],
    [
      `${HAND_OUT} --config staff.json`,
      'the config hides tally/crashes/restart',
      { 'staff.json': HIDDEN_BY_CONFIG['grading.config.json'] },
    ],
    [HAND_OUT, 'which matches no scenario', { 'grading.config.json': labConfig({ hidden: ['restrat'] }) }],
    [EXPORT, 'imports the hidden tests in lab/hidden.ts', IMPORTS_HIDDEN],
    [EXPORT, 'the handout has hidden tests in kv_test.go', HIDDEN_GO_TEST],
    ['export classroom50 exam --out out', 'no test is left', WITH_EXAM],
    [
      HAND_OUT,
      'lab/solution/a.svg, which students must not get',
      { 'lab/instructions.md': '![](solution/a.svg)', 'lab/solution/a.svg': '' },
    ],
  ])('is not written by `labs %s`: %s', async ([line, words, files]) => {
    const { cwd, run } = courseWith(files);
    expect(await run(line)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(words) });
    expect(filesBelow(cwd).filter((path) => path.startsWith('out/'))).toEqual([]);
  });

  test('is a workspace with the pictures, in which a part without public tests works', async () => {
    const { cwd, out, run, leaks } = courseWith({
      ...WITH_EXAM,
      'lab/instructions.md': '# Totals\n![The protocol](figures/protocol.svg) ![](lost.png)',
      'lab/figures/protocol.svg': '<svg/>',
      'lab/figures/answer.svg': SECRET,
    });
    expect((await run(HAND_OUT)).stderr).toContain('lab/lost.png, but there is no such file');
    expect([leaks(), staffFilesIn(join(out, '.labs', 'labs.tgz'))]).toEqual([[], []]);
    expect(filesBelow(join(out, 'lab', 'figures'))).toEqual(['protocol.svg']);
    expect(readFileSync(join(out, 'labs.test.ts'), 'utf8')).toContain("describe('exam Ann\\'s exam'");
    expect(JSON.parse(readFileSync(join(out, 'grading.config.json'), 'utf8')).ci.parts).toEqual(['adding']);

    writeFiles(cwd, { 'out/tally.ts': tally() });
    for (const line of ['test exam', 'list exam', 'ci exam', 'ci exam adding']) {
      const { exitCode, stdout, stderr } = await run(line, out);
      expect([line, exitCode, stdout + stderr]).toEqual([
        line,
        0,
        expect.stringContaining('part exam has no tests here'),
      ]);
    }
    expect(reportedRuns(await run('test --reporter json', out))).toHaveLength(2);

    const vitest = await openLabs(pathToFileURL(join(out, 'labs.test.ts')).href);
    const reasons = [];
    for (const id of vitest.testsOf('exam')) await vitest.run(id, { skip: (reason) => reasons.push(reason) });
    expect(reasons).toEqual(['hidden tests run only in grading']);

    writeFiles(cwd, { 'out/tally.ts': `import { LIMIT } from 'labs/tally';\nconsole.log(LIMIT);\n${tally()}` });
    const { stdout, stderr } = await run('test adding', out);
    expect(stdout + stderr).toContain("'labs/tally' has only types, but this import needs a value");
  });
});
