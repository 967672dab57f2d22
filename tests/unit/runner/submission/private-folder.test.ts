import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { layOver } from '../../../../src/languages/go/handout/lay-over.ts';
import { cachedBuild } from '../../../../src/runner/submission/cached-build.ts';
import { PrivateFolder } from '../../../../src/runner/submission/private-folder.ts';
import { folderWith } from '../../../cli/labs.ts';
import { writeFiles } from '../../../hand-ins.ts';

test('the copy of private code in a handout, and its build, are removed with its folder', async () => {
  const folder = new PrivateFolder('labs-solution-');
  const solution = writeFiles(join(folder.path, 'solution'), { 'raft.go': 'package raft\n' });
  const { top } = layOver(solution, { folder: folderWith({ 'go.mod': 'module lab\n' }), studentFiles: ['raft.go'] });
  const source = join(top, 'raft.go');
  const { codePath } = await cachedBuild({ family: 'private', extension: '.elf', settings: [] }, false, async () => ({
    code: 'compiled',
    inputs: [source],
    tried: [],
  }));
  expect([source, codePath].map(existsSync)).toEqual([true, true]);
  folder.remove();
  expect([source, codePath].map(existsSync)).toEqual([false, false]);
});
