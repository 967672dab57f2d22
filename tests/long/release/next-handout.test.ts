import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { openProject } from '../../../src/cli/ui/run-ui.ts';
import { judge } from '../../../src/report/judgement.ts';
import { studentState } from '../../../src/round/live/student-state.ts';
import { Tester } from '../../../src/round/live/tester.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, startLabs } from '../../cli/labs.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';

const testFile = (name: string, code: string) => `package ${name}\n\nimport "testing"\n\n${code}\n`;

/** A correct solution in a handout with a renamed method, a new test and a new lab. */
function nextHandout(folder?: string): string {
  const cwd = handout2026(
    {
      'raft1/new_test.go': testFile('raft', 'func TestNew3A(t *testing.T) {}'),
      'txn/txn_test.go': testFile(
        'txn',
        'func TestCommit6A(t *testing.T) {}\nfunc TestAbort6A(t *testing.T) { t.Fatal("no") }',
      ),
    },
    folder,
  );
  for (const path of filesBelow(cwd).map((name) => join(cwd, name)))
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll('GetState', 'Status'));
  return cwd;
}

const ARGS = ['3A', '6A', '--suite', 'course'];
const VERDICTS = {
  TestInitialElection3A: 'passed',
  TestReElection3A: 'passed',
  TestNew3A: 'passed',
  TestCommit6A: 'passed',
  TestAbort6A: 'failed',
};

/** Our tests call the method by its old name. */
const OURS = { '3A/initial-election': 'undecided', '3A/re-election': 'undecided', '3A/many-elections': 'undecided' };

const verdictsIn = (json: string) =>
  Object.fromEntries(judge(JSON.parse(json)).tests.map(({ name, verdict }) => [name, verdict]));

describe.skipIf(!hasGo())('a handout with a renamed method, a new test and a new lab', () => {
  const cwd = nextHandout();

  test.each([...MACHINES.map((machine) => `test --jobs 4 --machine ${machine}`), 'test --jobs 1', 'ci --jobs 2'])(
    'has its verdicts in labs %s',
    async (command) => {
      const { stdout, exitCode } = await labs([...command.split(' '), ...ARGS, '--reporter', 'json'], { cwd });
      expect([verdictsIn(stdout), exitCode]).toEqual([{ ...VERDICTS, ...OURS }, 1]);
    },
  );

  test('has the same verdicts with --watch', async () => {
    const child = startLabs(['test', ...ARGS, '--watch', '--reporter', 'json'], { cwd });
    onTestFinished(() => void child.kill());
    let output = '';
    for await (const text of child.stdout) {
      output += text;
      if (output.includes('waiting for a change')) break;
    }
    expect(verdictsIn(output.split('waiting for a change')[0])).toEqual({ ...VERDICTS, ...OURS });
  });

  test('has the same verdicts on the page, with the error of our tests', async () => {
    const tester = new Tester(openProject(['3A', '6A'], { cwd, suite: 'course', editor: 'zed' }));
    onTestFinished(() => tester.close());
    const isDone = ({ building, done, total }) => building === undefined && done === total;
    for (tester.update(); !isDone(studentState(tester, []).status);) await once(tester, 'change');
    const page = studentState(tester, []);
    const rows = page.parts.flatMap(({ isWatched, tests }) => (isWatched ? tests.map((id) => page[`test ${id}`]) : []));
    expect(Object.fromEntries(rows.map(({ goName, state }) => [goName, state]))).toMatchObject({
      TestNew3A: 'passed',
      TestCommit6A: 'passed',
      TestAbort6A: 'failed',
    });
    expect(page['test 3A/TestReElection3A'].state).toBe('passed');
    expect(JSON.stringify(page.status.problems)).toContain('GetState');
  });

  test('has the same tests in labs list, also without names', async () => {
    const { tests } = JSON.parse((await labs(['list', '--json'], { cwd })).stdout);
    const names = tests.flatMap(({ part, goName = [] }) => (ARGS.includes(part) ? goName : []));
    expect(names.sort()).toEqual([...Object.keys(VERDICTS), 'TestManyElections3A'].sort());
  });

  test.each(['text', 'list'])(
    'passes the course’s tests, and the %s says why ours have no verdict',
    async (reporter) => {
      const { stdout, exitCode } = await labs(['test', '3A', '--seeds', '1', '--reporter', reporter], { cwd });
      expect(stdout).toMatch(/compiles with its own tests, but not with ours.*GetState.*--course handout/s);
      expect(stdout).toMatch(/^3 passed, 0 failed, \d+ without a verdict/m);
      expect(exitCode).toBe(4);
    },
  );
});

test.skipIf(!hasGo())(
  'grading asks for a review if only our tests do not compile, or another handout may be meant',
  async () => {
    const cwd = folderWith({});
    const folderOf = (name: string) => join(cwd, 'class', name);
    const broken = { 'raft1/broken.go': 'package raft\n\nvar n int = ""\n' };
    nextHandout(folderOf('renamed'));
    handout2026(broken, folderOf('broken'));
    handout2026(broken, folderOf('two'));
    handout2026({}, folderOf('two/finished'));
    const { stdout } = await labs(
      ['grade', 'class', '--parts', '3A', '--course', '2026', '--suite', 'course', '--out', 'run'],
      { cwd },
    );
    const { submissions } = JSON.parse(readFileSync(join(cwd, 'run', 'grades.json'), 'utf8'));
    expect(submissions.map(({ id, status }) => [id, status === 'incomplete'])).toEqual([
      ['broken', false],
      ['renamed', true],
      ['two', true],
    ]);
    expect(stdout).toContain('compiles with its own tests');
    expect(stdout).toContain('finished');
  },
);
