/**
 * The watchdog of a worker process: a thread that ends code which never returns. The thread asks the inspector for the
 * place in the code, reports it, and kills the process. If nodes run in jailed children, the thread kills only the
 * child for which the main thread waits, and the main thread continues.
 *
 * The same thread ends a run that goes on for too long: its steps return, but each takes longer than the one before.
 *
 * The thread also ends everything when the command that started the worker is gone.
 *
 * The limit is in CPU time, so that a busy machine is no disadvantage. Code that waits without using CPU time is also
 * ended, but later. Waiting for a processor that others use does not count, nor does a pause of the whole command.
 */
import { writeSync } from 'node:fs';
import { type Debugger, Session } from 'node:inspector';
import { workerData } from 'node:worker_threads';
import { BUNDLE_NAME } from '../submission/typescript/bundle-source-map.ts';
import { cpuTimeMs, queuedTimeMs } from './cpu-time.ts';
import { PROGRESS, REAL_TIME_FACTOR, WATCHDOG_FD, type WatchdogReport } from './messages.ts';

const { progress, stepCpuMs, cpuS, isIsolated, parentPid } = workerData as {
  progress: Int32Array;
  stepCpuMs: number;
  cpuS: number;
  isIsolated: boolean;
  parentPid: number;
};

const CHECK_MS = stepCpuMs / 10;
/** Time for the main thread to report its place in the code. Inside one long built-in function the thread cannot. */
const PAUSE_MS = 1_000;

const ORPHAN_CHECK_MS = 1_000;

/** Number of steps in which to reach the submission's own code. */
const MAX_STEPS = 200;

/** The time since which the same code has been running. */
interface Standstill {
  events: number;
  /** Process id of the child that runs the code; 0 for this process. */
  childPid: number;
  /** Real time, without the time in which the code could have run, but others had the processor. */
  atMs: number;
  cpuMs: number;
}

/** Real time, counted in checks: a clock would go on after Ctrl-Z, or while a laptop sleeps. */
let awakeMs = 0;
let since: Standstill | undefined;
/** The present run, and the CPU time of this process when it was first seen. */
let run = { number: 0, fromCpuMs: 0 };

const timer = setInterval(() => {
  awakeMs += CHECK_MS;
  const now = look();
  if (!isIsolated && now !== undefined && isOutOfCpuTime(now)) {
    clearInterval(timer);
    locate({ kind: 'out-of-cpu-time', cpuS });
    return;
  }
  if (now === undefined || since?.events !== now.events || since.childPid !== now.childPid) {
    since = now;
    return;
  }
  const isStuck = now.cpuMs - since.cpuMs >= stepCpuMs || now.atMs - since.atMs >= REAL_TIME_FACTOR * stepCpuMs;
  if (!isStuck) return;
  since = undefined;
  if (now.childPid === 0) {
    clearInterval(timer);
    locate({ kind: 'stuck', stepCpuMs });
    return;
  }
  Atomics.store(progress, PROGRESS.endedChildPid, now.childPid);
  process.kill(now.childPid, 'SIGKILL');
}, CHECK_MS);

// The main thread learns only between two runs that the command is gone, and a submission can make a run endless.
setInterval(() => {
  if (process.ppid === parentPid) return;
  const childPid = Atomics.load(progress, PROGRESS.childPid);
  if (childPid !== 0) process.kill(childPid, 'SIGKILL');
  process.kill(process.pid, 'SIGKILL');
}, ORPHAN_CHECK_MS);

/** The code that is running now; undefined when none of the submission's is. */
function look(): Standstill | undefined {
  if (progress[PROGRESS.isRunning] === 0) return undefined;
  const childPid = Atomics.load(progress, PROGRESS.childPid);
  if (isIsolated && childPid === 0) return undefined;
  const cpuMs = childPid === 0 ? ownCpuTimeMs() : cpuTimeMs(childPid);
  const atMs = awakeMs - queuedTimeMs(childPid === 0 ? process.pid : childPid);
  return { events: progress[PROGRESS.events]!, childPid, atMs, cpuMs };
}

function isOutOfCpuTime({ cpuMs }: Standstill): boolean {
  const number = Atomics.load(progress, PROGRESS.runs);
  if (run.number !== number) run = { number, fromCpuMs: cpuMs };
  return cpuMs - run.fromCpuMs >= 1_000 * cpuS;
}

function ownCpuTimeMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

function locate(death: WatchdogReport['death']): void {
  const end = (stack: string) => {
    const isInEnding = Atomics.load(progress, PROGRESS.isInEnding) === 1;
    writeSync(WATCHDOG_FD, JSON.stringify({ stack, death, isInEnding } satisfies WatchdogReport));
    process.kill(process.pid, 'SIGKILL');
  };
  setTimeout(() => end(''), PAUSE_MS);
  const session = new Session();
  session.connectToMainThread();
  const urls = new Map<string, string>();
  session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url));
  let steps = 0;
  session.on('Debugger.paused', ({ params }) => {
    const lines = params.callFrames.map((frame) => frameLine(frame, urls.get(frame.location.scriptId) ?? ''));
    // Between two microtasks, none of the submission's functions is on the stack. So the search steps on until one is.
    if (lines.some((line) => line.includes(BUNDLE_NAME)) || ++steps === MAX_STEPS) end(lines.join('\n'));
    else session.post('Debugger.stepInto');
  });
  session.post('Debugger.enable');
  session.post('Debugger.pause');
}

/** A stack frame in V8's own form. The frame's own `url` is empty for scripts of a vm context. */
function frameLine({ functionName, location }: Debugger.CallFrame, url: string): string {
  const place = `${url}:${location.lineNumber + 1}:${(location.columnNumber ?? 0) + 1}`;
  return functionName === '' ? `    at ${place}` : `    at ${functionName} (${place})`;
}
