import { execFile } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

/** The processes run at the same time, and so compete for the cores. */
const PROCESSES = 3;
const RUNS = { installed: 10, other: 3 };
const OTHER_ROOTS = process.env.LABS_TEST_NATIVE_GOROOTS?.split(delimiter).filter(Boolean) ?? [];

describe.skipIf(!hasGo() || !HAS_SANDBOX || !MACHINES.includes('native')).each(['installed', ...OTHER_ROOTS])(
  'Go (%s)',
  (root) => {
    const other = root !== 'installed' && { GOROOT: root, PATH: `${join(root, 'bin')}${delimiter}${process.env.PATH}` };

    test.each([
      ['Raft', 'reference/go/src', 'raft', 'TestMajorityGoesOnWithoutItsLeader'],
      ['a service', 'reference/go/src', 'kvraft', 'TestConcurrentAppendsAreAllThereOnce'],
      ['MapReduce', 'reference/go/src', 'mr', 'TestWorkersCountWords'],
      ['several processes', 'tests/go/own-tests/src', 'counter', 'TestProcesses'],
    ])('a seed gives one native run of %s, in the sandbox and outside', async (_, top, folder, name) => {
      const endsOf = async (runs: number) => {
        const args = [packagePath('tests', 'go', 'count-traces.mjs'), String(runs), packagePath(top), folder, name];
        return (await promisify(execFile)(process.execPath, args, { env: { ...process.env, ...other } })).stdout;
      };
      const first = await endsOf(1);
      expect(first).toMatch(/^passed [\da-f]+\n$/);
      const runs = other ? RUNS.other : RUNS.installed;
      const ends = await Promise.all(Array.from({ length: PROCESSES }, () => endsOf(runs)));
      expect(new Set(ends)).toEqual(new Set([first]));
    });
  },
);
