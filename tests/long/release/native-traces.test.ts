import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

/** The processes run at the same time, and so compete for the cores. */
const PROCESSES = 3;
const RUNS = 10;

describe.skipIf(!hasGo() || !HAS_SANDBOX || !MACHINES.includes('native'))('the native machine', () => {
  test.each([
    ['Raft', 'reference/go/src', 'raft', 'TestMajorityGoesOnWithoutItsLeader'],
    ['a service', 'reference/go/src', 'kvraft', 'TestConcurrentAppendsAreAllThereOnce'],
    ['MapReduce', 'reference/go/src', 'mr', 'TestWorkersCountWords'],
    ['several processes', 'tests/go/own-tests/src', 'counter', 'TestProcesses'],
  ])('a seed gives one native run of %s, in the sandbox and outside', async (_, top, folder, name) => {
    const endsOf = async (runs: number) => {
      const args = [packagePath('tests', 'go', 'count-traces.mjs'), String(runs), packagePath(top), folder, name];
      return (await promisify(execFile)(process.execPath, args)).stdout;
    };
    const first = await endsOf(1);
    expect(first).toMatch(/^passed [\da-f]+\n$/);
    const ends = await Promise.all(Array.from({ length: PROCESSES }, () => endsOf(RUNS)));
    expect(new Set(ends)).toEqual(new Set([first]));
  });
});
