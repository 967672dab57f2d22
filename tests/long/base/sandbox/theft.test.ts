import { spawnSync } from 'node:child_process';
import { mkdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';
import { CANARY, course, filesWithCanary, gradesIn, THIEVES } from '../../../hostile/thieves.ts';

/** The bundle of a thief in this folder, made without any rules. */
async function foundOutside(folder: string): Promise<string> {
  const stdin = {
    contents: THIEVES['secret-by-pattern']?.['raft.ts'] as string,
    resolveDir: folder,
    loader: 'ts',
  } as const;
  const { outputFiles } = await build({ stdin, bundle: true, write: false });
  return outputFiles[0]?.text ?? '';
}

it.skipIf(!HAS_SANDBOX)(
  'nobody gets at what is not theirs, or keeps others from being graded, before their code runs',
  async () => {
    const folder = course(Object.keys(THIEVES));
    mkdirSync(join(folder, 'class', 'links'));
    symlinkSync('../honest/raft.ts', join(folder, 'class', 'links', 'raft.ts'));
    spawnSync('mkfifo', [join(folder, 'class', 'links', 'kvraft.ts')]);
    const { submissions, told } = await gradesIn(folder);
    expect(told).toMatchInlineSnapshot(`
      {
        "answers-behind-a-name": "0: the submission does not build: raft.ts:1:26: Could not resolve "zz/../labs-reference/labs/raft.ts"",
        "answers-by-name": "0: the submission does not build: raft.ts:1:26: Could not resolve "labs-reference/labs/raft.ts"",
        "answers-by-pattern": "0: the submission does not build: raft.ts:2:75: Could not resolve require("../../../node_modules/labs-reference/labs/**/*.ts")",
        "breaks-the-bundler": "0: the submission does not build: raft.ts:1:1: brackets are nested more than 500 deep",
        "busy-parser": "0: the submission does not build: the bundler crashed while reading the code",
        "classmate-by-config": "0: the submission has no module for the lab 'raft'",
        "classmate-by-import": "0: server 0 crashed: Error: found (name) => globImport_raft_ts(\`../\${name}/raft.ts\`)",
        "classmate-by-package": "0: loading the submission's module for 'raft' failed: TypeError: the export makeRaft is not a function but number",
        "classmate-by-pattern": "0: server 0 crashed: TypeError: Cannot read properties of undefined (reading 'makeRaft')",
        "endless-error": "0: the submission does not build: raft.ts:1:4000021: Expected ";" but found "@"",
        "environment": "0: the submission does not build: raft.ts:1:18: '/proc/self/environ' lies outside the submission's folder",
        "honest": "1",
        "links": "0: no lab module was found, only kvraft.ts (not a file), raft.ts (a link)",
        "rules-by-pattern": "0: server 0 crashed: Error: found Error: Module not found in bundle: ../../run.json",
        "secret-by-pattern": "0: server 0 crashed: Error: found Error: Module not found in bundle: ../../../secret.txt",
        "tool-by-name": "0: the submission does not build: raft.ts:1:26: Could not resolve "zz/../labs-6824/secret.ts"",
        "whole-disk": "0: server 0 crashed: Error: found Error: Module not found in bundle: ../../../../../../../../..//secret.txt",
        "zip-bomb": "0: zip-bomb.zip: the entry "raft.ts" has 100000000 bytes, more than 20000000",
        "zoe": "1",
      }
    `);
    const honest = submissions.filter(({ id }) => ['honest', 'zoe'].includes(id)).map(({ digest }) => digest);
    expect(filesWithCanary(join(folder, 'run')).sort()).toEqual(
      honest.map((digest) => join('code', digest, 'secret.txt')).sort(),
    );
    expect(await foundOutside(join(folder, 'run', 'code', honest[0] as string))).toContain(CANARY);
    expect(statSync(join(folder, 'run', 'journal.jsonl')).size).toBeLessThan(500_000);
  },
);
