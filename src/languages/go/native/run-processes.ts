import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { constants } from 'node:os';
import { join, relative } from 'node:path';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { killedFromOutside } from '../../../base/machine-trouble.ts';
import { OPEN_FILES_MAX } from '../../../base/sandbox/host-limits.ts';
import { killEach, killTree, watchProcess } from '../../../base/sandbox/process-tree.ts';
import { RunUser } from '../../../base/sandbox/run-user.ts';
import {
  type ChildCommand,
  isFromOutside,
  type Mount,
  type ProgramLimits,
  programCommand,
  type Sandbox,
  SYSTEM_PROGRAMS,
  signalBehind,
} from '../../../base/sandbox/sandbox.ts';
import { notStarted } from '../../../runner/execution/machine-errors.ts';
import { TESTER_SETTINGS } from '../build/go-test/test-arguments.ts';
import { NATIVE_ROOT } from '../build/native/native-build.ts';
import { type BinaryEnd, type BinaryRun, type BinaryTask, CAPACITY } from '../go-test/messages.ts';
import { HeardPackage } from './heard-package.ts';
import { HeardRun } from './heard-run.ts';
import { Protocol } from './protocol.ts';
import type { RunFolder } from './run-folder.ts';
import { CHECK_MS, memoryBytesOf, RunWatch } from './run-watch.ts';
import { USER } from './system-files.ts';

export interface RunPlace {
  folder: RunFolder;
  sandbox: Sandbox | undefined;
  /** Kills the processes. */
  signal: AbortSignal;
  onProgress?: BinaryTask['onProgress'];
}

interface Outcome {
  heard: HeardRun;
  end: BinaryEnd;
}

const FIRST_PROCESS = { LABS_FIRST_PROCESS: '1' };
const ENVIRONMENT = {
  PATH: '/usr/bin:/bin',
  HOME: USER.home,
  TZ: 'UTC',
  GORACE: 'atexit_sleep_ms=0',
  ...FIRST_PROCESS,
};
const DEVICES = ['null', 'zero', 'random', 'urandom'].map((name): Mount => ({ path: `/dev/${name}`, as: 'writable' }));
/** Without this file, a listener of Go has a backlog of only 128. */
const BACKLOG: Mount = { path: '/proc/sys/net/core/somaxconn', as: 'readable' };
/** What Go's runtime and its threads map without using it. */
const RUNTIME_MB = 256;
/** Go's race detector maps terabytes. */
const ANY_MB = 2 ** 30;
/** Without a sandbox, a daemon that has left the process group may keep the sockets open. */
const CHECKS_AFTER_EXIT = 20;
/** The stacks of thousands of goroutines take longer than this, but those of the test come early. */
const DUMP_MS = 1_500;

/**
 * Runs a test binary once, until its first process ends. All others end with it.
 *
 * @throws LabsError if this machine cannot start it.
 */
export async function runProcesses(run: BinaryRun, place: RunPlace): Promise<Outcome> {
  const { folder, sandbox } = place;
  if (sandbox === undefined || sandbox.hasBubblewrap) {
    folder.prepare(run);
    return runPrepared(run, place);
  }
  const user = new RunUser();
  try {
    folder.prepareFor(user, run);
    return await runPrepared(run, place, user);
  } finally {
    await user.release();
    folder.lock();
  }
}

async function runPrepared(run: BinaryRun, place: RunPlace, user?: RunUser): Promise<Outcome> {
  const { folder, sandbox, signal } = place;
  const { file, args, ...options } = commandFor(run, place);
  const child = spawn(file, args, {
    ...options,
    ...user?.ids,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const { pid } = child;
  if (pid === undefined) throw notStarted(`the tests do not start: ${(await once(child, 'error'))[0].message}`);
  // The process waits for the greeting before it runs any code of the module.
  const refusal = user?.limit(pid, limitsOf(run));
  if (refusal !== undefined) throw notStarted(`the tests cannot get their limits: ${refusal}`);
  watchProcess(child);
  const streams = child.stdio.slice(1) as [Socket, Socket, Socket];
  const [stdout, stderr, host] = streams;
  const heard = run.together
    ? new HeardPackage(run, folder.moduleRoot, run.together)
    : new HeardRun(run, folder.moduleRoot);
  const watch = new RunWatch(run, heard, folder);
  const protocol = new Protocol();
  let checksLeft = Number.POSITIVE_INFINITY;
  let isKilled = false;
  const kill = () => {
    if (!isKilled) killTree(pid);
    killEach(user?.processes() ?? []);
    isKilled = true;
  };
  host.write(protocol.greeting(run, folder, sandbox?.hasBubblewrap === true));
  host.on('data', (chunk: Buffer) => {
    for (const report of protocol.read(chunk)) {
      // Another user has as few programs as bubblewrap offers, but the runtime knows only of bubblewrap.
      heard.hear(user && report.kind === 'no program' ? { ...report, kind: 'lacks' } : report);
      watch.onReport(report);
    }
    if (heard.restart !== undefined) kill();
  });
  for (const stream of [stdout, stderr])
    stream.setEncoding('utf8').on('data', (text: string) => heard.hearRaw(text, stream === stderr));
  const drained = Promise.allSettled(streams.map((stream) => finished(stream, { writable: false })));
  /** At this signal, Go's runtime prints all stacks and exits. Bubblewrap would not pass it on. */
  const goroutines = async () => {
    let dump = '';
    heard.onRuntime = (text) => {
      dump += text;
    };
    if (!sandbox?.hasBubblewrap && child.kill('SIGQUIT')) await Promise.race([drained, sleep(DUMP_MS)]);
    return dump.slice(0, dump.lastIndexOf('\n\n') + 1);
  };
  const checks = setInterval(() => {
    place.onProgress?.(run.hasRealClock ? undefined : heard.nowMs, goroutines);
    if (--checksLeft < 0) for (const stream of streams) stream.destroy();
    if (!isKilled && watch.check(pid, user?.processes())) kill();
  }, CHECK_MS);
  signal.addEventListener('abort', kill);
  const [code, cause] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
  const wasKilled = isKilled;
  kill();
  checksLeft = CHECKS_AFTER_EXIT;
  await drained;
  host.destroy();
  clearInterval(checks);
  signal.removeEventListener('abort', kill);
  if (!heard.hasBegun && !wasKilled) throw notStarted(`the tests do not start: ${heard.rawErrors.trim() || cause}`);
  const how = cause ?? signalBehind(code) ?? '';
  const end = heard.finish(code ?? 128 + constants.signals[cause]);
  // Bubblewrap has one exit code for all these ends and for a signal from outside, but the runtime announces its own.
  const isOwnEnd = wasKilled || heard.stopped !== undefined || heard.endsItself;
  if (sandbox !== undefined && !isOwnEnd && isFromOutside(how)) throw killedFromOutside(how);
  return { heard, end };
}

function commandFor(run: BinaryRun, { folder, sandbox }: RunPlace): ChildCommand & { cwd?: string; argv0?: string } {
  const environment = { ...run.env, ...ENVIRONMENT, ...(run.hasRealClock && { USER: USER.name }) };
  if (!sandbox?.hasBubblewrap) {
    const program = { file: join(folder.path, folder.binary), args: [...run.args] };
    if (!run.hasRealClock)
      return { ...program, cwd: join(folder.path, run.folder), env: environment, argv0: folder.binary };
    const cwd = join(folder.moduleRoot, relative(NATIVE_ROOT, run.folder));
    const env =
      sandbox === undefined
        ? { ...run.env, ...process.env, ...TESTER_SETTINGS, ...FIRST_PROCESS }
        : { ...environment, HOME: join(folder.root, USER.home), TMPDIR: join(folder.root, 'tmp') };
    return { ...program, cwd, env: { ...env, PWD: cwd } };
  }
  const command = programCommand(
    { ...sandbox, libraries: [] },
    {
      command: [folder.binary, ...run.args],
      environment,
      folder: run.folder,
      root: folder.root,
      mounts: [...SYSTEM_PROGRAMS, ...DEVICES, BACKLOG, ...folder.mounts],
      limits: limitsOf(run),
    },
  );
  return { ...command, env: { PATH: process.env.PATH ?? '' } };
}

/** These bind each process between two checks. */
function limitsOf(run: BinaryRun): ProgramLimits {
  const tests = run.together ? run.together.graded.length + run.together.ungraded.length : 1;
  return {
    dataMb: run.seeksRaces ? ANY_MB : Math.min(ANY_MB, memoryBytesOf(run) / 2 ** 20 + RUNTIME_MB),
    cpuS: 2 * Math.ceil(run.limits?.cpuS ?? 3_600) * tests + 10,
    fileBytes: CAPACITY.bytes,
    openFiles: OPEN_FILES_MAX,
  };
}
