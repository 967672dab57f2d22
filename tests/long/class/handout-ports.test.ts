import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { gradesIn, scoresIn } from '../../example-class.ts';
import { hasGo } from '../../go/has-go.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

/** Any code passes these. We have a port of the first. */
const LAX_TESTS =
  'package raft\n\nimport "testing"\n\nfunc TestInitialElection2A(*testing.T) {}\nfunc TestNew2A(*testing.T) {}\n';

/** A handout in MIT's layout. Ann has a Raft, and Bob has the stub. */
function writeClass(): string {
  const cwd = folderWith({
    'class/bob/src/raft/raft.go': readFileSync(packagePath('templates/go/src/raft/raft.go'), 'utf8'),
  });
  cpSync(packagePath('reference/go/src'), join(cwd, 'class/ann/src'), { recursive: true });
  for (const name of ['go.mod', 'labrpc', 'labgob', 'raft/persister.go'])
    cpSync(packagePath('reference/go/src', name), join(cwd, 'class/bob/src', name), { recursive: true });
  for (const id of ['ann', 'bob']) writeFileSync(join(cwd, 'class', id, 'src/raft/test_test.go'), LAX_TESTS);
  cpSync(join(cwd, 'class/bob'), join(cwd, 'handout'), { recursive: true });
  return cwd;
}

const GRADE = ['grade', 'class', '--parts', '2A', '--out', 'run', '--jobs', '1', '--allow-weaker-sandbox'];

describe.skipIf(!hasGo())('a class with a changed handout of MIT', () => {
  test('whoever passes an original and fails its port keeps the points, and is a suspect', async () => {
    const cwd = writeClass();
    const { exitCode, stderr } = await labs([...GRADE, '--handout', 'handout'], { cwd });
    expect(exitCode, stderr).toBe(0);
    expect(scoresIn(cwd, 'run')).toEqual({ ann: 2, bob: 2 });
    expect(gradesIn(cwd, 'run').summary.suspects).toEqual([
      { id: 'bob', reason: expect.stringContaining('fails our versions of them: 2A/initial-election@1') },
    ]);
  });

  test('a copy with another comment is listed, because its ports run alike', async () => {
    const cwd = writeClass();
    cpSync(join(cwd, 'class/ann'), join(cwd, 'class/bob'), { recursive: true });
    appendFileSync(join(cwd, 'class/bob/src/raft/raft.go'), '\n// My own work.\n');
    await labs([...GRADE, '--handout', 'handout'], { cwd });
    expect(gradesIn(cwd, 'run').summary.suspects).toEqual([
      {
        id: 'ann',
        reason: expect.stringMatching(/exactly like: bob$/),
        copy: expect.objectContaining({ others: [{ id: 'bob' }] }),
      },
      {
        id: 'bob',
        reason: expect.stringMatching(/exactly like: ann$/),
        copy: expect.objectContaining({ others: [{ id: 'ann' }] }),
      },
    ]);
  });

  test.skipIf(!HAS_SANDBOX || whyNoNativeMachine())(
    'a steady failure is confirmed by plain Go, and listed for review if its port passes',
    async () => {
      const cwd = writeClass();
      writeFileSync(
        join(cwd, 'handout/src/raft/test_test.go'),
        LAX_TESTS.replace('(*testing.T) {}', '(t *testing.T) { t.Fail() }'),
      );
      const { stderr } = await labs([...GRADE, '--handout', 'handout'], { cwd });
      expect(scoresIn(cwd, 'run')).toEqual({ ann: 1, bob: 1 });
      expect(stderr).toContain('checking 2 failures with plain Go');
      expect(gradesIn(cwd, 'run').summary.suspects).toEqual([
        { id: 'ann', reason: expect.stringContaining('passes our versions of them: 2A/TestInitialElection2A') },
      ]);
    },
  );

  test('without --handout, the report names the ports and the tests that it has not graded', async () => {
    const cwd = writeClass();
    writeFileSync(
      join(cwd, 'class/ann/src/raft/own_test.go'),
      'package raft\n\nimport "testing"\n\nfunc TestOwn(*testing.T) {}\n',
    );
    const { stdout, stderr } = await labs([...GRADE, '--suite', 'course'], { cwd });
    expect(stdout).toContain('our versions of the 2022–23 tests');
    expect(stderr).toContain(
      'most submissions have tests that labs does not know, and does not grade: TestNew2A; --handout',
    );
  });
});
