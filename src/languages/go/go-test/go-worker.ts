/** A worker process for trusted code. It runs one test binary after the other. */

import { Worker } from 'node:worker_threads';
import type { MemoryNote } from '../../../runner/execution/idle-workers.ts';
import { PROGRESS, PROGRESS_WORDS } from '../../../runner/execution/messages.ts';
import { reportTrouble } from '../../../runner/execution/worker-process.ts';
import { readCached } from '../../../runner/submission/cache.ts';
import { readMachineFile } from '../build/go-test/machine-files.ts';
import { type FromGoWorker, type GoOn, STEP_CPU_MS, type ToGoWorker } from './messages.ts';
import { runBinary } from './run-binary.ts';

const progress = new Int32Array(new SharedArrayBuffer(4 * PROGRESS_WORDS));
let goOn: (answer: GoOn) => void = () => {};

reportTrouble();
new Worker(new URL('./watchdog.cjs', import.meta.url), {
  workerData: { progress, stepCpuMs: STEP_CPU_MS, cpuS: Number.POSITIVE_INFINITY, parentPid: process.ppid },
  resourceLimits: {},
}).unref();

process.on('message', (message: ToGoWorker) => {
  progress[PROGRESS.isRunning] = 1;
  if (message.type === 'go-on') return goOn(message);
  void runBinary(message.run, {
    tell,
    readReal: (path) => readMachineFile(message.run.module, path),
    readCode: readCached,
    onEvent: () => progress[PROGRESS.events]!++,
  });
});
process.on('disconnect', () => process.exit(0));
// Ctrl-C reaches the whole process group, but the command still asks where the test stands. The worker ends with the command.
process.on('SIGINT', () => {});

function tell(message: FromGoWorker): Promise<GoOn> {
  progress[PROGRESS.isRunning] = 0;
  const note: MemoryNote = { holdsMemory: message.end === undefined || message.end.end === 'out-of-memory' };
  process.send?.({ ...message, ...note });
  return new Promise((resolve) => {
    goOn = resolve;
  });
}
