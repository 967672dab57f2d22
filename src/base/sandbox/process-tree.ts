import { type ChildProcess, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { groupBy } from '../group-by.ts';
import { lacksProcesses } from '../machine-trouble.ts';
import { orElse } from '../or-else.ts';

/** The unit of /proc: `getconf CLK_TCK` is 100 on every Linux that Node runs on. */
const MS_PER_TICK = 10;
const NS_PER_MS = 1e6;

const CHECK_MS = 500;
/** A process counts as stopped after this many checks in a row. A clock would go on after Ctrl-Z, which stops the checks too. */
const STOPPED_CHECKS = 4;
/** Node waits for ever, and has used less CPU time than this, if it cannot start its threads. */
const START_CPU_MS = 50;

/** A file of /proc or /sys, without the space around its text. It is empty where the system does not tell. */
export function systemText(path: string): string {
  return orElse(() => readFileSync(path, 'utf8').trim(), '');
}

/**
 * CPU time used so far by a process and by the processes that it has started, ms. Where /proc does not tell, some or
 * all of these processes are missing from the sum.
 */
export function cpuTimeMs(pid: number): number {
  return sumOf(pid, (each) => {
    // The 12th and 13th fields are user and system time.
    const fields = statOf(each);
    return (Number(fields[11]) + Number(fields[12])) * MS_PER_TICK;
  });
}

/**
 * Time so far in which the main threads of these processes could have run, but others had the processor, ms. 0 where
 * /proc does not tell.
 */
export function queuedTimeMs(pid: number): number {
  return sumOf(pid, (each) => Number(readFileSync(`/proc/${each}/schedstat`, 'utf8').split(' ')[1]) / NS_PER_MS);
}

export interface ThreadTime {
  ranMs: number;
  queuedMs: number;
}

/** Thread → its time so far on a core and in the queue for one, for all threads of these processes. Empty where /proc does not tell. */
export function threadTimes(pid: number): Map<string, ThreadTime> {
  const timeOf = (thread: string): [string, ThreadTime] => {
    const [ran, queued] = readFileSync(`/proc/${thread}/schedstat`, 'utf8').split(' ');
    return [thread, { ranMs: Number(ran) / NS_PER_MS, queuedMs: Number(queued) / NS_PER_MS }];
  };
  return new Map(threadsOf(pid).flatMap((thread) => orElse<[string, ThreadTime][]>(() => [timeOf(thread)], [])));
}

function threadsOf(pid: number): string[] {
  return treeOf(pid).flatMap((each) => orElse(() => readdirSync(`/proc/${each}/task`), []));
}

/**
 * Looks after a child until it ends: whatever a signal such as SIGSTOP has stopped in it is continued. The state of a
 * process decides, and never its speed, so a busy machine changes nothing. A child that cannot get its threads is killed.
 *
 * @param onStopped is called instead, if the child itself is stopped.
 * @param isAwaited false while the child has no work. Without /proc, each look at it starts a program.
 */
export function watchProcess(
  child: ChildProcess,
  onStopped: () => void = () => child.kill('SIGCONT'),
  isAwaited: () => boolean = () => true,
): void {
  const { pid } = child;
  if (pid === undefined || process.platform === 'win32') return;
  let [checks, sleeps, cpuMs] = [0, 0, 0];
  const timer = setInterval(() => {
    if (!isAwaited()) return;
    for (const each of treeOf(pid).slice(1)) if (isStopped(each)) resume(each);
    // A tool such as cpulimit stops a process again and again, and lets it work in between.
    const cpuMsBefore = cpuMs;
    cpuMs = cpuTimeMs(pid);
    checks = isStopped(pid) && cpuMs === cpuMsBefore ? checks + 1 : 0;
    if (checks >= STOPPED_CHECKS) onStopped();
    sleeps = cpuMs < START_CPU_MS && stateOf(pid) === 'S' ? sleeps + 1 : 0;
    if (sleeps === STOPPED_CHECKS && lacksProcesses()) child.kill('SIGKILL');
  }, CHECK_MS).unref();
  child.once('exit', () => clearInterval(timer));
}

/** What a process and those that it has started use together. */
export interface Usage {
  /** With that of the children for which they have waited. */
  cpuMs: number;
  /** Their own memory, without the files that they have mapped. */
  bytes: number;
  processes: number;
}

/** @param strays further processes that count, whether or not they are still in the tree. */
export function usageOf(pid: number, strays: readonly number[] = []): Usage {
  const usage = { cpuMs: 0, bytes: 0, processes: 0 };
  for (const each of new Set([...treeOf(pid), ...strays])) {
    const fields = orElse(() => statOf(each), []);
    const status = systemText(`/proc/${each}/status`);
    const isAlive = fields.length > 0 && fields[0] !== 'Z';
    for (const ticks of fields.slice(11, 15)) usage.cpuMs += Number(ticks) * MS_PER_TICK;
    for (const [, kb] of status.matchAll(/^(?:RssAnon|RssShmem|VmSwap):\s*(\d+)/gm)) usage.bytes += 1_024 * Number(kb);
    usage.processes += Number(isAlive);
  }
  return usage;
}

/** The resident memory of some processes, with their mapped files. 0 where /proc does not tell. */
export function residentMb(pids: readonly number[]): number {
  const kbOf = (each: number) => Number(/^VmRSS:\s*(\d+)/m.exec(systemText(`/proc/${each}/status`))?.[1] ?? 0);
  return pids.reduce((sum, each) => sum + kbOf(each), 0) / 1_024;
}

/** Tells whether all threads of a process, and of those that it has started, wait for something else than a core or a disk. */
export function isAsleep(pid: number): boolean {
  return threadsOf(pid).every((thread) => ['S', 'Z'].includes(stateOf(Number(thread)) ?? ''));
}

/** Kills the leader of a process group with that group, and with the processes that it has started in other groups. */
export function killTree(pid: number): void {
  killEach([-pid, ...treeOf(pid)]);
}

export function killEach(pids: readonly number[]): void {
  for (const pid of pids) orElse(() => process.kill(pid, 'SIGKILL'), false);
}

/** The living processes of a user. A process whose first thread has ended looks like a zombie, but may have other threads. */
export function processesOfUser(uid: number): number[] {
  return allProcesses().filter((pid) => {
    const status = orElse(() => readFileSync(`/proc/${pid}/status`, 'utf8'), '');
    const hasEnded = status.includes('\nState:\tZ') && status.includes('\nThreads:\t1\n');
    return status.includes(`\nUid:\t${uid}\t`) && !hasEnded;
  });
}

function allProcesses(): number[] {
  return orElse(() => readdirSync('/proc'), [])
    .map(Number)
    .filter(Number.isInteger);
}

function isStopped(pid: number): boolean {
  if (!existsSync('/proc/self/stat'))
    return /^\s*T/.test(spawnSync('ps', ['-o', 'stat=', '-p', String(pid)], { encoding: 'utf8' }).stdout ?? '');
  return stateOf(pid) === 'T';
}

function stateOf(pid: number): string | undefined {
  return orElse(() => statOf(pid)[0], undefined);
}

function resume(pid: number): void {
  orElse(() => process.kill(pid, 'SIGCONT'), false);
}

/** The fields after the name, which may hold any character: state, parent … */
function statOf(pid: number): string[] {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** A figure of a process and of the processes that it has started, summed up. */
function sumOf(pid: number, figure: (pid: number) => number): number {
  return treeOf(pid).reduce((sum, each) => sum + orElse(() => figure(each), 0), 0);
}

/** A process, followed by all that its threads have started. */
export function treeOf(pid: number): number[] {
  const childrenOf = existsSync(`/proc/self/task/${process.pid}/children`) ? listedChildren : childrenByParent();
  const below = (parent: number): number[] => [parent, ...childrenOf(parent).flatMap(below)];
  return below(pid);
}

function listedChildren(pid: number): number[] {
  const childrenOf = (thread: string) =>
    readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').match(/\d+/g) ?? [];
  const threads = orElse(() => readdirSync(`/proc/${pid}/task`), []);
  return threads.flatMap((thread) => orElse(() => childrenOf(thread), [])).map(Number);
}

/** The lists of children are an optional part of Linux. Without them, every process is asked for its parent. */
function childrenByParent(): (pid: number) => number[] {
  const children = groupBy(allProcesses(), (pid) => orElse(() => Number(statOf(pid)[1]), 0));
  return (pid) => children.get(pid) ?? [];
}
