/** The thread of `watchForLoops`. Its limit is in CPU time, so that a busy machine is no disadvantage. */
import { writeSync } from 'node:fs';
import { Session } from 'node:inspector';
import { workerData } from 'node:worker_threads';
import { EXIT } from '../../base/errors.ts';

/** The task of the watchdog's thread. */
export interface LoopWatch {
  /** One number, which changes with every event. */
  progress: Int32Array;
  /** CPU time that one event may take. */
  stepCpuMs: number;
  /** The last words of the command. */
  message: string;
}

const CHECK_MS = 200;
const STDERR_FD = 2;

const { progress, stepCpuMs, message } = workerData as LoopWatch;
let since = { events: 0, cpu: process.cpuUsage() };
let hasEnded = false;

setInterval(() => {
  const events = Atomics.load(progress, 0);
  // The first event comes after the deployment, which takes long with many clients.
  if (events === 0 || events !== since.events) since = { events, cpu: process.cpuUsage() };
  if (hasEnded || process.cpuUsage(since.cpu).user / 1_000 < stepCpuMs) return;
  hasEnded = true;
  writeSync(STDERR_FD, message);
  // Only the main thread can give the process an exit code, and only the inspector can interrupt that thread.
  const session = new Session();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: `process.reallyExit(${EXIT.failed})` });
}, CHECK_MS);
