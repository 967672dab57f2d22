import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findSandbox } from '../../../../src/base/sandbox/find-sandbox.ts';
import { killEach, systemText, treeOf } from '../../../../src/base/sandbox/process-tree.ts';
import { whyNoNativeMachine } from '../../../../src/languages/go/build/go-test/machines.ts';
import { Originals } from '../../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../../src/languages/go/go-test/original-runner.ts';
import { hasGo } from '../../../go/has-go.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())('the sandbox of a native test', () => {
  const runner = new OriginalRunner({ limits: { memoryMb: 512, cpuS: 120 }, sandbox: findSandbox().sandbox });
  let built: Originals;

  beforeAll(async () => {
    built = await Originals.build({ top: packagePath('tests', 'go', 'native'), folder: 'computer', machine: 'native' });
  });
  afterAll(() => runner.close());

  test.each(['TestOneFileSystem', 'TestUser', 'TestMimeType'])('passes %s on both clocks', async (name) => {
    for (const hasRealClock of [false, true]) {
      const { failure, realClock } = await runner.run(built, { name, seed: 1, hasRealClock });
      expect([failure, realClock !== undefined]).toEqual([null, hasRealClock]);
    }
  });

  test('lets each run write above its module', async () => {
    for (const seed of [1, 2]) expect((await runner.run(built, { name: 'TestAboveModule', seed })).failure).toBe(null);
  });

  test.each([
    ['TestExitLikeSignal', 137],
    ['TestSystemCallExit', 143],
  ])('fails %s, which exits with the code of a signal, on both clocks', async (name, code) => {
    for (const hasRealClock of [false, true]) {
      const { status, failure } = await runner.run(built, { name, seed: 1, hasRealClock });
      expect([status, failure?.message]).toEqual(['failed', expect.stringContaining(`exited with code ${code}`)]);
    }
  });

  test('gives no verdict if a signal from outside ends a test', async () => {
    const ended = runner.run(built, { name: 'TestWaits', seed: 1, hasRealClock: true }).catch((error) => error);
    const waiting = () =>
      treeOf(process.pid).filter((pid) => {
        const isTest = systemText(`/proc/${pid}/cmdline`).includes('TestWaits');
        // Go's runtime has reported its start before it has further threads.
        return isTest && !/^Threads:\s+1$/m.test(systemText(`/proc/${pid}/status`));
      });
    await expect.poll(waiting).toHaveLength(1);
    killEach(waiting());
    expect(await ended).toMatchObject({ code: 'machine-exhausted' });
  });

  test.each(['TestOwnSignal', 'TestDeadlock'])(
    'does not take the end of %s for a signal from outside',
    async (name) => {
      expect((await runner.run(built, { name, seed: 1 })).failure?.rule).toEqual(expect.any(String));
    },
  );

  test.each([
    ['TestManyProcesses', 'process-limit', 'the test had more than 128 processes at once'],
    ['TestLargeFiles', 'disk-limit', 'the test wrote more than 1 GB, or more than 100000 files'],
  ])('names the limit that %s meets', async (name, cause, message) => {
    const { failure } = await runner.run(built, { name, seed: 1, hasRealClock: true });
    expect(failure).toMatchObject({ cause, message });
  });
});
