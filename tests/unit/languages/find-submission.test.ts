import { mkdirSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RAFT_ENTRY } from '../../../src/labs/raft/entry.ts';
import { LABS, TESTS } from '../../../src/labs/registry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { LAB_ENTRIES } from '../../../src/runner/submission/lab-entries.ts';
import { folderWith } from '../../cli/labs.ts';

const HAND_OUT = { 'go.mod': 'module 6.824\n', 'raft/raft.go': 'package raft\n' };

test('a submission may have code for every lab that has tests', () => {
  expect(LAB_ENTRIES).toEqual(LABS.flatMap(({ entries }) => entries));
  expect(LAB_ENTRIES).toEqual([...new Set(TESTS.map(({ entry }) => entry))].filter(({ standalone }) => !standalone));
});

test('the files in a folder tell the language; a module of a lab counts more than a hand-out around it', () => {
  const languages = {
    'a module': findSubmission(folderWith({ 'src/raft.ts': '' })),
    'a hand-out': findSubmission(folderWith(HAND_OUT)),
    'a folder of a hand-out': findSubmission(join(folderWith(HAND_OUT), 'raft')),
    'a module in a hand-out': findSubmission(folderWith({ ...HAND_OUT, 'kvraft.ts': '' })),
    'a module that the config names': findSubmission(folderWith(HAND_OUT), { entries: { raft: 'my-raft.ts' } }),
    nothing: findSubmission(folderWith({})),
  };
  expect(Object.fromEntries(Object.entries(languages).map(([what, { language }]) => [what, language]))).toEqual({
    'a module': 'TypeScript',
    'a hand-out': 'Go',
    'a folder of a hand-out': 'Go',
    'a module in a hand-out': 'TypeScript',
    'a module that the config names': 'TypeScript',
    nothing: 'TypeScript',
  });
});

test('what somebody handed in is looked for in its own folder alone, and each lab has a language of its own', () => {
  const handout = folderWith({ ...HAND_OUT, 'kvraft.ts': '' });
  const inside = join(handout, 'handed-in');
  mkdirSync(inside);
  expect(findSubmission(inside).language).toBe('Go');
  expect(findSubmission(inside, { isHandedIn: true }).language).toBe('TypeScript');
  expect(findSubmission(handout, { isHandedIn: true, labs: [RAFT_ENTRY] }).language).toBe('Go');
});

test.each([
  ['Go', HAND_OUT],
  ['TypeScript', { 'raft.ts': '' }],
])('code in %s that was handed in is the same submission by any path to its folder', (language, files) => {
  const folder = realpathSync.native(folderWith(files));
  const link = join(folderWith({}), 'link');
  symlinkSync(folder, link);
  const found = findSubmission(link, { isHandedIn: true });
  expect([found.language, found.folder]).toEqual([language, folder]);
});
