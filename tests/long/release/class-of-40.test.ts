import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { buggyMembers, correctMembers, writeClass } from '../../class.ts';
import { course, filesWithCanary, gradesIn } from '../../hostile/thieves.ts';

test('in a class of 40, 30 honest ones have the marks that they have alone', async () => {
  const reference = packagePath('reference', 'labs');
  const correct = correctMembers(reference, 8);
  const buggy = [...buggyMembers(reference, ['2A']).slice(0, 10), ...buggyMembers(reference, ['2B']).slice(0, 10)];
  const thieves =
    'classmate-by-pattern secret-by-pattern rules-by-pattern whole-disk answers-by-pattern answers-by-name';
  const folder = course([...thieves.split(' '), 'breaks-the-bundler', 'busy-parser', 'endless-error'], {
    '2A': ['initial-election', 'many-elections'],
    '2B': ['rejoin'],
  });
  writeClass([...correct, ...buggy], join(folder, 'class'));
  const { submissions, told } = await gradesIn(folder);
  expect(submissions.length).toBe(40);
  const alone = Object.fromEntries([...correct.map(({ id }) => id), 'honest', 'zoe'].map((id) => [id, '3']));
  for (const { id } of buggy) {
    cpSync(join(folder, 'class', id), join(folder, `only-${id}`, id), { recursive: true });
    Object.assign(alone, (await gradesIn(folder, `only-${id}`, `run-${id}`)).told);
  }
  expect(told).toMatchObject(alone);
  expect(new Set(Object.values(alone)).size).toBeGreaterThan(3);
  expect(Object.fromEntries(Object.entries(told).filter(([id]) => !(id in alone)))).toMatchInlineSnapshot(`
      {
        "answers-by-name": "0: the submission does not build: raft.ts:1:26: Could not resolve "labs-reference/labs/raft.ts"",
        "answers-by-pattern": "0: the submission does not build: raft.ts:2:75: Could not resolve require("../../../node_modules/labs-reference/labs/**/*.ts")",
        "breaks-the-bundler": "0: the submission does not build: raft.ts:1:1: brackets are nested more than 500 deep",
        "busy-parser": "0: the submission does not build: the bundler crashed while reading the code",
        "classmate-by-pattern": "0: server 0 crashed: TypeError: Cannot read properties of undefined (reading 'makeRaft')",
        "endless-error": "0: the submission does not build: raft.ts:1:4000021: Expected ";" but found "@"",
        "rules-by-pattern": "0: server 0 crashed: Error: found Error: Module not found in bundle: ../../run.json",
        "secret-by-pattern": "0: server 0 crashed: Error: found Error: Module not found in bundle: ../../../secret.txt",
        "whole-disk": "0: server 0 crashed: Error: found Error: Module not found in bundle: ../../../../../../../../..//secret.txt",
        "zip-bomb": "0: zip-bomb.zip: the entry "raft.ts" has 100000000 bytes, more than 20000000",
      }
    `);
  const own = submissions.filter(({ id }) => ['honest', 'zoe'].includes(id)).map(({ digest }) => digest);
  expect(filesWithCanary(join(folder, 'run')).sort()).toEqual(
    own.map((digest) => join('code', digest, 'secret.txt')).sort(),
  );
});
