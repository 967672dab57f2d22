import { expect, test } from 'vitest';
import { WorkerProcess } from '../../../../src/runner/execution/worker-process.ts';

const INIT = {
  type: 'init',
  bundles: {},
  stepCpuMs: 1000,
  cpuS: 10,
  isVerbose: false,
  isolation: undefined,
} as const;

test('work for a process that has just died ends with its death', async () => {
  const worker = new WorkerProcess({ memoryMb: 64, consoleFd: undefined });
  expect(await worker.exchange(INIT)).toEqual({ message: { type: 'ready', loadErrors: [] } });
  worker.close();
  // The worker dies while this process is blocked, and so cannot notice.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
  expect(await worker.exchange({ type: 'run', testId: 'raft/election/initial-election', seed: 1 })).toEqual({
    death: { report: undefined, isOutOfMemory: false, description: 'the worker process ended with signal SIGKILL' },
  });
});

test('a worker whose own program cannot be loaded blames the installation', async () => {
  const worker = new WorkerProcess({ memoryMb: 64, consoleFd: undefined, script: 'absent.cjs' });
  expect((await worker.exchange({})).death.trouble).toMatchObject({
    message: expect.stringMatching(/^labs cannot load its own files: .*absent\.cjs/),
    exitCode: 3,
  });
});
