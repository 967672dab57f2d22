import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openProject } from '../../../src/cli/ui/run-ui.ts';
import { studentState } from '../../../src/round/live/student-state.ts';
import { Tester } from '../../../src/round/live/tester.ts';
import { labs } from '../../cli/in-process.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';
import { commit, judged, requiring } from '../../pull-requests/repository.ts';

const NAMES = ['2A/initial-election'];
const BREAKS_OURS = 'raft/uses-test.go';
const RAFT_TEST =
  'package raft\n\nimport "testing"\n\nconst onlyInTests = 1\n\nfunc TestInitialElection2A(t *testing.T) {}\n';
const WITH_TEST = { 'raft/first_test.go': RAFT_TEST };
/** Only the course's tests have the files that end in `_test.go`. */
const USES_TEST = { [BREAKS_OURS]: 'package raft\n\nvar _ = onlyInTests\n' };

describe.skipIf(!hasGo() || !MACHINES.includes('native'))('if only the course’s tests build', () => {
  const cwd = changedReference({ ...WITH_TEST, ...USES_TEST });

  test.each(['test', 'ci'])(
    'labs %s gives their verdict, and the error that leaves ours without one',
    async (command) => {
      const { exitCode, stdout } = await labs([command, ...NAMES, '--seeds', '1', '--jobs', '1'], { cwd });
      expect(stdout).toMatch(/compiles with its own tests, but not with ours.*undefined: onlyInTests/);
      expect(stdout).not.toContain('the submission does not compile');
      expect(stdout).toMatch(/\b1 passed, 0 failed, 1 without a verdict/);
      expect(exitCode).toBe(4);
    },
  );

  test('--course handout runs only these', async () => {
    const { exitCode, stdout } = await labs(['test', '--course', 'handout', '-run', 'InitialElection'], { cwd });
    expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/\b1 passed, 0 failed/)]);
  });

  test('a pull request cannot get rid of our tests in this way', async () => {
    const job = await judged(commit(changedReference(WITH_TEST), requiring(NAMES)), USES_TEST);
    expect(job.exitCode, job.stdout).toBe(4);
  });

  test('labs ui shows their verdict and the error, until ours build again', async () => {
    const tester = new Tester(openProject(NAMES, { cwd, suite: 'course', seeds: '1', editor: 'zed' }));
    onTestFinished(() => tester.close());
    const isDone = ({ building, done, total }) => building === undefined && done === total;
    const finalPage = async () => {
      for (tester.update(); !isDone(studentState(tester, []).status);) await once(tester, 'change');
      return studentState(tester, []);
    };
    const broken = await finalPage();
    expect(broken['test 2A/TestInitialElection2A'].state).toBe('passed');
    expect(JSON.stringify(broken.status.problems)).toContain('onlyInTests');

    rmSync(join(cwd, BREAKS_OURS));
    tester.onSave(join(cwd, BREAKS_OURS));
    expect(await finalPage()).toMatchObject({ [`test ${NAMES[0]}`]: { state: 'passed' }, status: { problems: [] } });
  });
});
