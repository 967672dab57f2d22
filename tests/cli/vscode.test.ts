import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labs } from './in-process.ts';
import { folderWith } from './labs.ts';

const init = (cwd) => labs(['init', '.', '--vscode'], { cwd });
const read = (cwd, file) => readFileSync(join(cwd, '.vscode', file), 'utf8');

test('the debugger is told to wait for the source map, wherever the bundle claims to be', async () => {
  const cwd = folderWith({ 'raft.ts': '' });
  await init(cwd);
  expect(JSON.parse(read(cwd, 'launch.json')).configurations).toMatchObject([
    { request: 'attach', port: 9229, pauseForSourceMap: true, resolveSourceMapLocations: null },
  ]);
});

test.each(['tasks.json', 'launch.json'])('a student’s own %s stays, and the other file is written', async (file) => {
  const cwd = folderWith({ 'raft.ts': '', [`.vscode/${file}`]: '// mine' });
  expect(await init(cwd)).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(`${file} exists already`) });
  expect(read(cwd, file)).toBe('// mine');
  expect(readdirSync(join(cwd, '.vscode'))).toEqual(['launch.json', 'tasks.json']);
});

test('Go gets no settings for the debugger', async () => {
  const cwd = folderWith({ 'src/go.mod': 'module 6.5840\n', 'src/raft/raft.go': 'package raft\n' });
  await init(cwd);
  expect(readdirSync(join(cwd, '.vscode'))).toEqual(['tasks.json']);
});

test('somebody who also names a course learns how to get its workspace', async () => {
  const cwd = folderWith({});
  const words = ['init', '.', '--go', '--course', '2022'];
  expect((await labs([...words, '--vscode'], { cwd })).stderr).toContain('run this command without --vscode');
  await labs(words, { cwd });
  expect(readdirSync(cwd)).toEqual(expect.arrayContaining(['.vscode', 'src']));
});
