import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openProject } from '../../../src/cli/ui/run-ui.ts';
import { studentState } from '../../../src/ui/student/student-state.ts';
import { Tester } from '../../../src/ui/student/tester.ts';
import { labs } from '../../cli/in-process.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';

/** Raft's test is the first to be built. */
const NAMES = ['1', '2A/initial-election'];
const STAND_IN = '1/TestWorkersCountWords';

describe.skipIf(!hasGo() || !MACHINES.includes('native'))('if our tests of Lab 1 do not build', () => {
  const cwd = changedReference({
    'mr/embedded.go': 'package mr\n\nimport _ "embed"\n\n//go:embed embedded.go\nvar source string\n',
    'raft/first_test.go': 'package raft\n\nimport "testing"\n\nfunc TestInitialElection2A(t *testing.T) {}\n',
  });

  test.each([
    ['test', ['1']],
    ['test', NAMES],
    ['ci', NAMES],
  ])('the course’s tests decide in labs %s %j', async (command, names) => {
    const { exitCode, stdout } = await labs([command, ...names, '--seeds', '1', '--jobs', '1'], { cwd });
    expect(stdout).toContain('the course’s tests decide');
    expect(stdout).toMatch(/\b[1-9]\d* passed/);
    expect(exitCode).toBe(0);
  });

  test('the course’s tests decide in labs ui, until ours build again', async () => {
    const tester = new Tester(openProject(NAMES, { cwd, suite: 'course', seeds: '1', editor: 'zed' }));
    onTestFinished(() => tester.close());
    const isDone = ({ building, done, total }) => building === undefined && done === total;
    const finalPage = async () => {
      for (tester.update(); !isDone(studentState(tester, []).status);) await once(tester, 'change');
      return studentState(tester, []);
    };
    expect(await finalPage()).toMatchObject({ [`test ${STAND_IN}`]: { state: 'passed' }, status: { problems: [] } });

    rmSync(join(cwd, 'mr/embedded.go'));
    tester.onSave(join(cwd, 'mr/embedded.go'));
    const page = await finalPage();
    expect(page['test 1/wc'].state).toBe('passed');
    expect(page.parts[0].tests).not.toContain(STAND_IN);
  });
});
