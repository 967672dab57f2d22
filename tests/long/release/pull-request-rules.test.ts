import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith } from '../../cli/labs.ts';
import type { Changes } from '../../go/changed-reference.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { commit, git, judged, requiring } from '../../pull-requests/repository.ts';

const TEST = 'src/raft1/answer_test.go';
const testOf = (name: string, answer: string) =>
  `package raft\n\nimport "testing"\nimport "6.824/tester1"\n\nfunc ${name}(t *testing.T) {\n\tif Answer != ${answer} {\n\t\tt.Fatal("wrong answer")\n\t}\n}\n`;

/** No port knows this test, so only the handout's own file can find `BUG`. */
const project = () =>
  commit(handout2026(), {
    ...requiring(['3A'], { suite: 'course' }),
    '.gitattributes': '*_test.go export-ignore\n',
    'src/raft1/answer.go': 'package raft\n\nconst Answer = 42\n',
    'src/tester1/expected.go': 'package tester\n\nvar Expected = 42\n',
    [TEST]: testOf('TestAnswer3A', 'tester.Expected'),
  });
const BUG: Changes = { 'src/raft1/answer.go': ['42', '41'] };

describe.skipIf(!hasGo())('a regression in Go stays red', () => {
  it('if the change edits the test and the tester', async () => {
    const disguise = { [TEST]: ['t.Fatal', 't.Log'], 'src/tester1/expected.go': ['42', '41'] };
    const job = await judged(project(), { ...BUG, ...disguise });
    expect(job, job.stderr).toMatchObject({ exitCode: 1, ages: { '3A/TestAnswer3A': 'new' } });
  });

  it('if a handout in a submodule loses its tests', async () => {
    const course = (...names: string[]) => packagePath('templates', 'course', ...names);
    const handout = folderWith({});
    cpSync(course('handout'), handout, { recursive: true });
    const cwd = commit(folderWith({}), requiring(['all'], { handout: 'handout', studentFiles: ['counter/*.go'] }));
    git(cwd, 'submodule', 'add', commit(handout), 'handout');
    cpSync(course('submissions', 'ann'), cwd, { recursive: true });
    commit(cwd);
    cpSync(course('submissions', 'bob', 'lab1'), cwd, { recursive: true });
    commit(join(cwd, 'handout'), { 'counter/hidden_test.go': null });
    const { exitCode, ages, summary } = await judged(cwd, {});
    expect([exitCode, ages]).toMatchObject([1, { 'counter/TestManyClients': 'new' }]);
    expect(summary).not.toContain('labs-tree-');
  });
});

describe.skipIf(!hasGo())('a change in Go', () => {
  it('has to pass the test that it adds', async () => {
    const job = await judged(project(), { 'src/raft1/new_test.go': testOf('TestNew3A', 'tester.Expected+1') });
    expect(job.exitCode).toBe(1);
    expect(job.report?.base?.tests).toMatchObject([{ id: '3A/TestNew3A', age: 'old', isNewlyRequired: true }]);
  });

  it('gets no verdict if only the course’s tests still build', async () => {
    const cwd = project();
    const onlyOnLinux = 'package raft\n\nimport "syscall"\n\nvar _ = syscall.Gettid\n';
    const job = await judged(cwd, { 'src/raft1/more.go': onlyOnLinux });
    expect(job.exitCode, job.stdout).toBe(4);
    expect(job.stdout).toContain('syscall.Gettid');
  });
});
