import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { XMLValidator } from 'fast-xml-parser';
import { describe, expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { reportSchema } from '../../../src/report/schema.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, IDLE_RAFT, raftModule, stable } from '../../cli/labs.ts';
import { buggyReference, votesTwice } from '../../scenario/search/buggy.ts';

/** Fails every test at once. */
const BROKEN = raftModule('throw new Error(`no Raft yet`);');
const CONFIG = '{"version": 1, "submission": ".", "seeds": 1, "ci": {"parts": ["2A"]}}';

/** A workspace, and the variables of a step of GitHub Actions in it. */
function step(files: Record<string, string>, folder = '') {
  const root = folderWith({ summary: '', output: '', ...files });
  const env = {
    GITHUB_ACTIONS: 'true',
    GITHUB_WORKSPACE: root,
    GITHUB_STEP_SUMMARY: join(root, 'summary'),
    GITHUB_OUTPUT: join(root, 'output'),
  };
  return { cwd: join(root, folder), env };
}

/** The commands in a log that GitHub Actions obeys: those outside the fenced part. */
function commands(log: string): string[] {
  const obeyed: string[] = [];
  let mark: string | undefined;
  for (const line of log.split('\n').map((text) => text.trimStart())) {
    if (mark === undefined && line.startsWith('::stop-commands::')) mark = line.slice('::stop-commands::'.length);
    else if (mark !== undefined && line === `::${mark}::`) mark = undefined;
    else if (mark === undefined && line.startsWith('::')) obeyed.push(line);
  }
  expect(mark).toBeUndefined();
  return obeyed;
}

describe('labs ci', () => {
  it('runs what the config requires, fails, and writes the reports', async () => {
    const cwd = folderWith({ 'raft.ts': BROKEN, 'grading.config.json': CONFIG });
    const { exitCode, stdout } = await labs(['ci'], { cwd });
    expect(exitCode).toBe(1);
    expect(stdout).not.toContain('::');
    expect(stdout).toContain('reports: labs-report/junit.xml, labs-report/summary.md, labs-report/report.json');
    const report = JSON.parse(readFileSync(join(cwd, 'labs-report', 'report.json'), 'utf8'));
    expect(report.parts.map(({ id }: { id: string }) => id)).toEqual(['2A']);
    expect(report.summary).toMatchObject({ passed: 0, failed: 10, points: 13, earned: 0 });
    expect(XMLValidator.validate(readFileSync(join(cwd, 'labs-report', 'junit.xml'), 'utf8'))).toBe(true);
    expect(readFileSync(join(cwd, 'labs-report', 'summary.md'), 'utf8')).toMatch(/^## labs: 0 of 13 points\n/);
  });

  it('annotates the submission’s lines on GitHub, where nothing that it says is obeyed', async () => {
    const thrown = "throw new Error('bad\\n::set-output name=earned::9\\n::error::forged');";
    const source = raftModule(`setTimeout(() => {\n    ${thrown}\n  }, 10);\n  return ${IDLE_RAFT};`);
    const { cwd, env } = step({ 'lab/raft.ts': source, 'lab/grading.config.json': CONFIG }, 'lab');
    const { exitCode, stdout } = await labs(['ci', '--verbose'], { cwd, env });
    expect(exitCode).toBe(1);
    const obeyed = commands(stdout);
    expect(obeyed).toHaveLength(1);
    expect(obeyed[0]).toMatch(
      /^::error file=lab\/raft.ts,line=4,col=11,title=2A\/initial-election and 9 more tests \(costs 13 points\)::server \d crashed: Error: bad ::set-output/,
    );
    expect(readFileSync(env.GITHUB_STEP_SUMMARY, 'utf8')).toBe(
      readFileSync(join(cwd, 'labs-report', 'summary.md'), 'utf8'),
    );
    expect(readFileSync(env.GITHUB_OUTPUT, 'utf8')).toMatch(
      /^earned=0\npoints=13\npassed=0\nfailed=10\nreports=\/.*labs-report\n$/,
    );
  });

  it('annotates a broken safety property, apart from the crash that follows', async () => {
    const { env } = step({});
    const cwd = buggyReference(votesTwice);
    const { stdout } = await labs(['ci', '2A', '--seeds', '1'], {
      cwd,
      env: { ...env, GITHUB_WORKSPACE: cwd },
    });
    expect(commands(stdout).map((each) => each.split('%0A')[0])).toMatchInlineSnapshot(
      `
      [
        "::error file=raft/roles.ts,line=30,col=39,title=2A/many-elections (costs 2 points)::server 3 crashed: Error: a leader does not stand for election",
        "::error title=2A/two-candidates [stricter] and 4 more tests (costs 6 points)::server 2 voted for two candidates in term 2",
      ]
    `,
    );
  });

  it('fails the tests of a lab that does not build, at its line, and runs the others', async () => {
    const { cwd, env } = step({ 'raft.ts': BROKEN, 'kvraft.ts': 'export const x = ;\n' });
    const { exitCode, stdout } = await labs(['ci', '2A', '3B', '--seeds', '1', '--reports', 'out/ci'], { cwd, env });
    expect(exitCode).toBe(1);
    const report = JSON.parse(readFileSync(join(cwd, 'out', 'ci', 'report.json'), 'utf8'));
    const statuses = report.parts.map(({ tests }: { tests: { status: string }[] }) => [
      ...new Set(tests.map(({ status }) => status)),
    ]);
    expect(statuses).toEqual([['crashed'], ['build-error']]);
    const annotations = commands((await labs(['ci', '3B'], { cwd, env })).stdout);
    expect(annotations).toHaveLength(1);
    expect(annotations[0]).toMatch(/^::error file=kvraft.ts,line=1,col=18,title=3B\/snapshot-rpc and \d+ more tests /);
    expect(stdout).toContain('hint      fix the first error; the others may follow from it');
  });

  it('tells a green job, a lab that is not begun and an empty folder in a few lines', async () => {
    const logOf = async (cwd: string, ...args: string[]) => {
      const { exitCode, stdout } = await labs(['ci', '--seeds', '1', '--host', 'vm', ...args], { cwd });
      return `${stable(stdout.replace(/^reports: .*/m, ''), cwd)}\nexit ${exitCode}`;
    };
    expect(await logOf(folderWith({}), '2A', '--submission', packagePath('reference', 'labs'))).toMatchInlineSnapshot(`
      "Parts 1, 2B, 2C, 2D, 3A, 3B, 4A, 4B are begun, but not required. Add each finished part to ci.parts, or to this command if it names the parts.

      ✓ 2A  Raft: leader election: 10 of 10 tests pass
      10 passed, 0 failed   13 of 13 points   N s
      exit 0"
    `);
    expect(await logOf(folderWith({}))).toMatchInlineSnapshot(`
      "error: there is no code for a lab of 6.824 (2022) in DIR
        hint      go to the folder with your code, name it with --submission DIR, or start with \`labs init my-labs\`
        fails     1/wc and 173 more tests; costs 190 points

      0 of 184 points, plus 0 of 6 bonus points. Together:
      0 passed, 174 failed   0 of 190 points   N s
      exit 1"
    `);
    const cwd = folderWith({});
    await labs(['init', cwd]);
    expect(await logOf(cwd, '4A')).toMatchInlineSnapshot(`
      "Lab 4A (shardctrler) is not begun: start in shardctrler.ts, which is still the stub.

      ✗ 4A  Sharding: the controller: 0 of 21 tests pass
      0 passed, 21 failed   0 of 21 points   N s
      exit 1"
    `);
    const summary = readFileSync(join(cwd, 'labs-report', 'summary.md'), 'utf8');
    expect(summary).toMatch(/<td>✗ not begun<\/td><td>0 of 21<.*<p>Lab 4A \(shardctrler\) is not begun: /s);
    expect(summary).not.toMatch(/What to fix|has passed/);
  });

  it('passes with exit 0, and prints nothing but the report for a program', async () => {
    const { cwd, env } = step({});
    const args = ['ci', '2A', '--seeds', '1', '--submission', packagePath('reference', 'labs')];
    const { exitCode, stdout } = await labs([...args, '--reporter', 'json'], { cwd, env });
    expect(exitCode).toBe(0);
    expect(reportSchema.parse(JSON.parse(stdout)).summary).toMatchObject({ passed: 10, earned: 13 });
  });

  it('refuses a config that names no part, a folder that is not there, and reports that cannot be made', async () => {
    const cwd = folderWith({ 'raft.ts': BROKEN, 'grading.config.json': CONFIG.replace('2A', '2X') });
    const refusal = async (...args: string[]) => {
      const { exitCode, stderr } = await labs(['ci', ...args], { cwd });
      expect(exitCode).toBe(2);
      expect(existsSync(join(cwd, 'labs-report'))).toBe(false);
      expect(stderr).toMatch(/^warning: .*ci.parts: there is no part '2X'/m);
      return stderr.slice(stderr.indexOf('error: ')).trimEnd();
    };
    expect(await refusal()).toContain("error: there is no part '2X'");
    expect(await refusal('2A', '--report', 'junit')).toMatchInlineSnapshot(`
      "error: --report expects FORMAT=FILE, such as junit=report.xml, but got 'junit'"
    `);
    expect(await refusal('2A', '--report', 'junt=x.xml')).toMatch(
      /^error: there is no reporter 'junt'\nhint: {2}did you mean 'junit'\?/,
    );
    expect(await refusal('2A', '--report', 'classroom50=x.json')).toMatchInlineSnapshot(`
      "error: the reporter 'classroom50' needs environment variables that are not set: CLASSROOM, ASSIGNMENT, SUBMISSION_TAG, COMMIT_URL, RELEASE_URL
      hint:  the system that reads the report sets them when it runs a grader; docs/teaching/autograders.md describes them"
    `);
    expect(await refusal('2A', '--metadata', 'none.json')).toMatch(/^error: cannot read none.json: ENOENT/);
    const { exitCode, stderr } = await labs(['ci', '2A', '--submission', 'nowhere'], { cwd });
    expect(exitCode).toBe(2);
    expect(stderr).toContain('error: there is no folder nowhere');
  });
});

it('labs test writes several reports of one run', async () => {
  const cwd = folderWith({ 'raft.ts': BROKEN });
  const reports = ['--report', 'junit=j.xml', '--report', 'tap=t.tap', '--reporter', 'ctrf', '--output', 'c.json'];
  const { exitCode, stdout } = await labs(['test', '2A', '--test', 'initial', ...reports], { cwd });
  expect(exitCode).toBe(1);
  expect(readFileSync(join(cwd, 'c.json'), 'utf8')).toBe(stdout);
  expect(readFileSync(join(cwd, 't.tap'), 'utf8')).toMatch(/^TAP version 14\n1..1\nnot ok 1 - 2A\/initial-election/);
  expect(readFileSync(join(cwd, 'j.xml'), 'utf8')).toContain('<testcase classname="labs.2A"');
});
