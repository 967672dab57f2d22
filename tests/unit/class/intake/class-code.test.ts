import { rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { ClassCode, courseOfClass, languagesOf, withSlowness } from '../../../../src/class/intake/class-code.ts';
import { folderWith } from '../../../cli/labs.ts';

const FILES = {
  'script/raft.ts': 'export function makeRaft() {}\n',
  'go/src/go.mod': 'module 6.824\n',
  'go/src/raft/raft.go': 'package raft\n',
};

const classWith = (...digests: string[]) => digests.map((digest, place) => ({ id: `student ${place}`, digest }));

test('equal submissions are looked at once, and each student gets the answer', () => {
  const seen: string[] = [];
  const answers = new ClassCode(folderWith(FILES)).lookAtEach(classWith('go', 'script', '', 'go'), (code) => {
    seen.push(basename(code.folder));
    return code.language;
  });
  expect(answers).toEqual(['Go', 'TypeScript', undefined, 'Go']);
  expect(seen).toEqual(['go', 'script']);
});

test('a later question does not search a submission again', () => {
  const folder = folderWith(FILES);
  const code = new ClassCode(folder);
  const entries = classWith('script', 'go');
  expect(languagesOf(entries, code)).toEqual(['TypeScript', 'Go']);
  rmSync(join(folder, 'go'), { recursive: true });
  expect(withSlowness(entries, code).map(({ slowness }) => slowness)).toEqual([undefined, 2]);
});

test.each([
  [['go', 'go', 'script'], '2022'],
  [['go', 'script', 'script'], undefined],
])('each student with equal code counts for the course of a class (%j)', (digests, course) => {
  expect(courseOfClass(classWith(...digests), new ClassCode(folderWith(FILES)))).toBe(course);
});
