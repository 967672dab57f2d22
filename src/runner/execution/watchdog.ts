/**
 * The watchdog of a worker process: a thread that ends code which never returns. The thread samples the main thread through
 * the inspector, reports where it is, and kills the process. If nodes run in sandboxed children, the thread kills only the
 * child for which the main thread waits, and the main thread continues.
 *
 * The same thread ends a run that has used up its CPU time (`cpu-account.ts`), although its steps return.
 *
 * The thread also ends everything when the command that started the worker is gone.
 *
 * The limit is in CPU time, so that a busy machine is no disadvantage. Code that waits without using CPU time is also
 * ended, but later. Waiting for a processor that others use does not count, nor does a pause of the whole command.
 */
import { writeSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { workerData } from 'node:worker_threads';
import { cpuTimeMs, killEach, queuedTimeMs } from '../../base/sandbox/process-tree.ts';
import { CpuAccount } from './cpu-account.ts';
import { PROGRESS, type Profile, REAL_TIME_FACTOR, SAMPLER, WATCHDOG_FD, type WatchdogReport } from './messages.ts';

const { progress, stepCpuMs, cpuS, isIsolated, parentPid } = workerData as {
  progress: Int32Array;
  stepCpuMs: number;
  cpuS: number;
  isIsolated: boolean;
  parentPid: number;
};

const CHECK_MS = stepCpuMs / 10;
/** Time for the main thread to answer one question. Inside one long built-in function the thread cannot. */
const ANSWER_MS = 2_000;
/** Sampling ends after so many samples in the submission's code, or after so many in all. */
const [OWN_SAMPLES, SAMPLES_MAX] = [200, 3_000];
const SAMPLING_MS_MAX = 3_000;

const ORPHAN_CHECK_MS = 1_000;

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
let run = { number: 0, account: new CpuAccount(cpuS) };

const timer = setInterval(() => {
  awakeMs += CHECK_MS;
  const now = look();
  if (now === undefined) run.account.pause(0);
  else if (isOutOfCpuTime(now)) return stop(now, { kind: 'out-of-cpu-time', cpuS });
  if (now === undefined || since?.events !== now.events || since.childPid !== now.childPid) {
    since = now;
    return;
  }
  const isStuck = now.cpuMs - since.cpuMs >= stepCpuMs || now.atMs - since.atMs >= REAL_TIME_FACTOR * stepCpuMs;
  if (isStuck) stop(now, { kind: 'stuck', stepCpuMs });
}, CHECK_MS);

/** Ends the process that runs the code. */
function stop({ childPid }: Standstill, death: WatchdogReport['death']): void {
  since = undefined;
  if (childPid === 0) {
    clearInterval(timer);
    void end(death);
    return;
  }
  Atomics.store(progress, PROGRESS.isChildStuck, Number(death.kind === 'stuck'));
  Atomics.store(progress, PROGRESS.endedChildPid, childPid);
  killEach([childPid]);
}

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

function isOutOfCpuTime({ childPid, cpuMs }: Standstill): boolean {
  const number = Atomics.load(progress, PROGRESS.runs);
  if (run.number !== number) run = { number, account: new CpuAccount(cpuS) };
  run.account.sample(childPid, cpuMs);
  return run.account.isUsedUp(childPid, Atomics.load(progress, PROGRESS.work));
}

function ownCpuTimeMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** Reports a limit, and kills the process. Sampling begins only now, so it changes no run that ends by itself. */
async function end(death: WatchdogReport['death']): Promise<void> {
  Atomics.store(progress, PROGRESS.isOver, 1);
  const isInEnding = Atomics.load(progress, PROGRESS.isInEnding) === 1;
  const report = (profile: Profile) =>
    writeSync(WATCHDOG_FD, `${JSON.stringify({ ...profile, death, isInEnding } satisfies WatchdogReport)}\n`);
  const kill = () => process.kill(process.pid, 'SIGKILL');
  // The verdict stands, whatever becomes of the sampling.
  report({ samples: [] });
  const patience = setTimeout(kill, ANSWER_MS);
  const session = new Session();
  session.connectToMainThread();
  // The inspector interrupts the main thread wherever it is, also in WebAssembly.
  const ask = async (method: string): Promise<unknown> => {
    const expression = `globalThis.${SAMPLER}?.${method}()`;
    const { result } = await session.post('Runtime.evaluate', { expression, returnByValue: true });
    patience.refresh();
    return result.value;
  };
  try {
    const events = progress[PROGRESS.events];
    const untilMs = performance.now() + SAMPLING_MS_MAX;
    for (let [all, own] = [0, 0]; all < SAMPLES_MAX && own < OWN_SAMPLES && performance.now() < untilMs; all++) {
      const isOwn = await ask('sample');
      if (isOwn === undefined) return;
      own += Number(isOwn);
      // A long step may end meanwhile, and the later ones are innocent.
      if (death.kind === 'stuck' && progress[PROGRESS.events] !== events) break;
    }
    report(((await ask('profile')) as Profile | undefined) ?? { samples: [] });
  } finally {
    kill();
  }
}
