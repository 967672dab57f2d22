import { expect, test } from 'vitest';
import type { LabsError } from '../../../../src/base/errors.ts';
import { realPath } from '../../../../src/base/paths.ts';
import { BuildBudget } from '../../../../src/class/executors/build-budget.ts';
import { LabCode } from '../../../../src/class/executors/lab-code.ts';
import { UnitWorker } from '../../../../src/class/executors/unit-worker.ts';
import { RAFT_ENTRY } from '../../../../src/labs/raft/entry.ts';
import { explainBuildError } from '../../../../src/languages/go/build/build-error.ts';
import { folderWith } from '../../../cli/labs.ts';
import { unbuiltStatus } from '../../../unbuilt-status.ts';
import { SPEC } from '../grades/small-class.ts';

/** The error for an output of the `go` command. */
function errorOf(output: string, module = '6.824'): LabsError {
  return explainBuildError({
    root: '.',
    moduleFolder: '.',
    requires: [],
    module,
    packages: ['raft'],
    toolchain: { root: folderWith({ 'src/runtime/rand.go': '', 'src/database/sql/sql.go': '' }), version: '1.26.8' },
    wantedGo: '1.15',
    outside: [],
    hasSystemFiles: false,
    replace: {},
    output,
  });
}

const RUNAWAY = errorOf('6.824/raft: compile: signal: killed');
const MISTAKE = errorOf('raft/raft.go:3:1: undefined: x');

test('after two builds that reach the limits, the other labs of that submission alone wait without a verdict', async () => {
  const budget = new BuildBudget();
  for (const error of [MISTAKE, MISTAKE, RUNAWAY, MISTAKE, RUNAWAY]) {
    await expect(budget.spend(realPath('ann'), () => Promise.reject(error))).rejects.toBe(error);
  }
  expect(await budget.spend('bob', async () => 'built')).toBe('built');
  const worker = new UnitWorker(new LabCode('ann', RAFT_ENTRY, { ...SPEC, budget }), SPEC.limits, undefined);
  const unit = { key: '', submissionDigest: '', testId: '2A/initial-election', seed: 1, isHeldOut: false };
  expect(await worker.run(unit)).toMatchObject({
    status: 'inconclusive',
    failure: {
      kind: 'build',
      message: expect.stringContaining('run `labs grade` again to build and test the skipped labs'),
    },
  });
});

test.each([
  ['runtime: failed to create new OS thread (have 3 already; errno=11)\nfatal error: newosproc', 'harness-error'],
  ['6.824/raft: fork/exec compile: resource temporarily unavailable', 'harness-error'],
  ['compile: writing output: write $WORK/b001/_pkg_.a: no space left on device', 'harness-error'],
  ['raft/raft.go:3:1: "no space left on device" (untyped string constant) is not used', 'build-error'],
  ['# runtime\nruntime/rand.go:349:92: cannot use rand()', 'inconclusive'],
  ['# 6.824/raft\nruntime/rand.go:1: undefined: x\n# runtime', 'build-error'],
])('a compiler that says %j gives %s', (output, status) => {
  expect(unbuiltStatus(errorOf(output))).toBe(status);
});

test('an error in a module that is named like a folder of Go’s library is the submission’s', () => {
  expect(unbuiltStatus(errorOf('# database\n./main.go:3:1: undefined: x', 'database'))).toBe('build-error');
});

test('a compile error does not name the temporary copy of a file', () => {
  const { message } = errorOf('\traft/config.go:45:6[/tmp/labs-go-x/raft+config.go:45:6]: other declaration of group');
  expect(message).toContain('config.go:45:6: other declaration of group');
});
