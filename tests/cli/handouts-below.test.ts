import { expect, test } from 'vitest';
import { handoutsAmong, handoutsFor } from '../../src/runner/submission/code-folders.ts';
import { labs } from './in-process.ts';
import { folderWith } from './labs.ts';

const handoutIn = (folder: string) => ({
  [`${folder}/src/go.mod`]: 'module 6.5840\n',
  [`${folder}/src/raft1/raft.go`]: 'package raft\n',
});

test('the only handout below the folder is used and named, and gives the year', async () => {
  const cwd = folderWith(handoutIn('my labs/6.5840'));
  const { stdout, stderr } = await labs(['list', '3A'], { cwd, env: { LABS_MACHINE: 'wasm' } });
  expect(stderr).toContain('using the handout in my labs/6.5840');
  expect(stdout).toContain('TestInitialElection3A');
});

test('labs test lists several handouts, and tests none', async () => {
  const { stderr, exitCode } = await labs(['test', '3A'], {
    cwd: folderWith({ ...handoutIn('new'), ...handoutIn('old/labs') }),
  });
  expect(stderr).toContain('several handouts below this folder: new, old/labs');
  expect(exitCode).toBe(2);
});

test('a handout below another counts, but neither a backup of one package nor a vendored copy', () => {
  const others = Object.keys({ ...handoutIn('finished'), ...handoutIn('src/vendor/x') });
  expect(handoutsAmong(['src/go.mod', 'src/raft/raft.go', 'backup/raft/raft.go', ...others])).toEqual([
    '.',
    'finished',
  ]);
});

test.each([
  [['raft'], ['.']],
  [['mapreduce'], ['.', 'src/lab1']],
  [
    ['raft', 'kvappend'],
    ['.', 'src/lab1'],
  ],
  [['a lecturer’s lab'], ['.', 'src/lab1']],
  [undefined, ['.', 'src/lab1']],
])('if the labs %j are graded, the handouts %j matter', (graded, handouts) => {
  const inner = ['go.mod', 'mr/worker.go', 'kvsrv/server.go'].map((path) => `src/lab1/${path}`);
  expect(handoutsFor(['src/go.mod', 'src/raft/raft.go', ...inner], graded)).toEqual(handouts);
});
