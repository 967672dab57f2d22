import { cpSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { changeFiles } from '../../../bench/change-files.mjs';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import type { PendingUnit } from '../../../src/class/executors/executor.ts';
import { LocalExecutor } from '../../../src/class/executors/local-executor.ts';
import type { UnitRun } from '../../../src/class/record/journal-record.ts';
import { unitsOf } from '../../../src/class/record/units.ts';
import { makeSpec } from '../../../src/class/run/make-spec.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';
import { folderWith } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';

/** Returns a function that runs a test's first seed as grading does. */
function graderOf(folder: string, part: string, id: string) {
  const spec = makeSpec({ config: loadConfig(packagePath()), parts: [part], host: 'process', secret: undefined });
  const executor = new LocalExecutor({ spec, folderOf: () => folder, jobs: 1, isolation: undefined });
  onTestFinished(() => executor.close());
  const unit = unitsOf(spec, [{ digest: 'code' }]).find(({ testId }) => testId === `${part}/${id}`);
  return async (more: Partial<PendingUnit> = {}) => {
    const runs: UnitRun[] = [];
    await executor.run([{ ...known(unit, id), attempt: 1, ...more }], async ({ run }) => void runs.push(run));
    return known(runs[0], 'result');
  };
}

test('a repeat makes the longer run for the course’s verdict only if it differs from the first run', async () => {
  const folder = folderWith({});
  cpSync(packagePath('reference', 'labs'), folder, { recursive: true });
  changeFiles(folder, { 'shardkv/handover.ts': ['cargo.configNum > this', 'cargo.configNum >= this'] });
  const grade = graderOf(folder, '4B', 'miss-change');
  const first = await grade();
  expect(first).toMatchObject({ courseStatus: 'failed', failure: { isBeyondCourse: true } });
  // A run of its own would not give this verdict.
  const courseStatus = 'passed';
  const repeat = (digest: string) => grade({ attempt: 2, confirms: { digest, courseStatus } });
  expect(await repeat(first.digest)).toEqual({ ...first, courseStatus, courseFailure: undefined });
  expect(await repeat('another')).toEqual(first);
});

test.skipIf(!hasGo())('a loop in Go that spins with the lock reaches the deadline after few events', async () => {
  const src = changedReference({ 'raft/election.go': ['\tvotes := 1\n', '\tvotes := 1\nfor votes < 2 {\n}\n'] });
  const { status, failure, events } = await graderOf(src, '2B', 'basic-agree')();
  expect([status, failure?.message]).toEqual(['timeout', expect.stringContaining('a busy loop never yields')]);
  // Each of three servers keeps its turns for eight seconds, because correct code may compute for so long.
  expect(events).toBeLessThan(30_000);
});

test.skipIf(!hasGo())('an applier in Go that polls without a pause passes', async () => {
  const src = changedReference({ 'raft/raft.go': ['rf.canApply.Wait()', 'rf.mu.Unlock()\nrf.mu.Lock()'] });
  expect(await graderOf(src, '2B', 'basic-agree')()).toMatchObject({ status: 'passed' });
});
