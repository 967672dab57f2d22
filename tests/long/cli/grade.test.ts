import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findSandbox } from '../../../src/base/sandbox/find-sandbox.ts';
import { buggyMembers, correctMembers, writeClass } from '../../class.ts';
import { folderWith } from '../../cli/labs.ts';
import { gradesIn } from '../../hostile/thieves.ts';

// tests/long/class/grade.test.ts has a larger class, and the options of the command.
test.skipIf(findSandbox().missing.length > 0)(
  'a correct Raft gets the points, and a bug costs them (needs the sandbox)',
  async () => {
    const parts = { '2A': { points: 3, tests: { '2A/two-candidates': 3 } } };
    const config = { version: 1, course: '2022', seeds: 1, parts, grade: { parts: ['2A'] } };
    const folder = folderWith({ 'grading.config.json': JSON.stringify(config) });
    const reference = packagePath('reference', 'labs');
    writeClass(
      [...correctMembers(reference, 1), ...buggyMembers(reference, ['2A']).slice(0, 1)],
      join(folder, 'class'),
    );
    expect((await gradesIn(folder)).told).toEqual({
      'correct-1': '3',
      'bug-R01-vote-twice': '0: server 2 voted for two candidates in term 2',
    });
  },
);
