import { expect, onTestFinished, test } from 'vitest';
import { hasGoCodeNearby } from '../../../src/cli/doctor/run-doctor.ts';
import { folderWith } from '../../cli/labs.ts';

const handoutIn = (folder: string) => ({
  [`${folder}src/go.mod`]: 'module 6.824\n',
  [`${folder}src/raft/raft.go`]: 'package raft\n',
});

test.each([
  ['nothing', false, {}],
  ['TypeScript', false, { 'raft.ts': '' }],
  ['TypeScript, and a handout to read', false, { 'raft.ts': '', ...handoutIn('mit/') }],
  ['a class in TypeScript', false, { 'submissions/ann/raft.ts': '' }],
  ['a Go program that is no lab, further down', false, { 'tool/go.mod': 'module tool\n' }],
  ['a handout', true, handoutIn('')],
  ['a handout with a broken config', true, { ...handoutIn(''), 'grading.config.json': '{' }],
  ['a module of another course', true, { 'go.mod': 'module kv\n' }],
  ['a class in Go', true, handoutIn('submissions/ann/')],
])('in a folder with %s, labs doctor tries Go: %s', (_, isNearby, files) => {
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(folderWith(files));
  expect(hasGoCodeNearby()).toBe(isNearby);
});
