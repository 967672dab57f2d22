import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LabsError } from '../../../src/base/errors.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { withLostPorts } from '../../../src/cli/ci/base/judge-change.ts';
import { checkoutTree, temporaryTree } from '../../../src/cli/ci/base/tree.ts';
import { isolationIn } from '../../../src/execution/isolation.ts';
import { makePlan } from '../../../src/plan/make-plan.ts';
import { runsOf } from '../../../src/plan/plan.ts';
import { noPortResult } from '../../../src/round/stand-ins.ts';
import { findSandbox } from '../../../src/sandbox/find-sandbox.ts';
import { TypeScriptSubmission } from '../../../src/submission/typescript/typescript-submission.ts';
import { folderWith } from '../../cli/labs.ts';

const REFERENCE = packagePath('reference', 'labs');

/** What becomes of a test of ours that does not build in the change, if the base has this code. */
async function reviewed(submission: string, { tree = checkoutTree(), sandbox = undefined } = {}) {
  const plan = makePlan('ci', ['2A/initial-election'], { submission });
  const results = [noPortResult(runsOf(plan)[0], new LabsError('build-error', 'undefined: Make'))];
  const isolation = sandbox && isolationIn(sandbox, { limits: plan.workspace.config.limits, isStrict: false });
  const [{ run }] = await withLostPorts({ plan, tree }, { results, isolation });
  return run;
}

it('a test of ours stays skipped if it does not build on the base either', async () => {
  expect(await reviewed(folderWith({ 'raft.ts': 'export {};' }))).toMatchObject({ skipReason: 'no-port' });
});

it('a test of ours has no verdict if it builds on the base, even if it fails there at once', async () => {
  const run = await reviewed(folderWith({ 'raft.ts': 'export function makeRaft() { throw new Error(); }' }));
  expect(run).toMatchObject({ status: 'inconclusive', failure: { message: 'our tests no longer build' } });
});

/** A sandbox whose servers' process runs this script. */
function sandboxWith(script: string) {
  const main = join(folderWith({ 'main.cjs': script }), 'main.cjs');
  return { sandbox: { hasBubblewrap: false, hasLimits: false, main, libraries: [] } };
}

/** Ends the worker once the code has loaded and the run has begun. Unlike a real crash, this signal leaves no core file. */
const CRASHES_WORKER = `{
  const fs = require('node:fs'), { writeSync } = fs, { ppid } = process, kill = process._kill;
  fs.writeSync = (fd, bytes, ...rest) => {
    if (Buffer.from(bytes).includes('RequestVote')) kill(ppid, ${constants.signals.SIGALRM});
    return writeSync(fd, bytes, ...rest);
  };
}`;

const crashingSandbox = () => sandboxWith(CRASHES_WORKER + readFileSync(findSandbox().sandbox.main, 'utf8'));

/** These errors are those of Go's builds, which a quick test cannot make. */
const failingWith = (code: string) => () => {
  const load = vi.spyOn(TypeScriptSubmission.prototype, 'load').mockRejectedValue(new LabsError(code, code));
  onTestFinished(() => load.mockRestore());
  return {};
};

it.each([
  ['a module cannot be downloaded', failingWith('no-download')],
  ['its build runs out of its budget', failingWith('build-budget')],
  ['its compiler reaches a limit', failingWith('build-limit')],
  ['its files are gone', () => ({ tree: temporaryTree() })],
  ['its servers cannot start', () => sandboxWith('process.exit(1);')],
  // Windows has no such signal.
  ...(process.platform === 'win32' ? [] : [['its worker crashes during the run', crashingSandbox]]),
])('a test of ours has no verdict if the base cannot be tried, because %s', async (_, trouble) => {
  const { status, failure } = await reviewed(REFERENCE, trouble());
  expect(status).toBe('inconclusive');
  expect(failure.message).toBe('our tests do not build, and could not be tried on the base');
  expect(failure.hint).toMatch(/^run the job again/);
});
