import { availableParallelism } from 'node:os';
import { isAsleep, type ThreadTime, threadTimes, type Usage, usageOf } from '../../../base/sandbox/process-tree.ts';
import type { CoreWait } from '../go-test/core-waits.ts';
import { type BinaryEnd, type BinaryRun, CAPACITY } from '../go-test/messages.ts';
import type { HeardRun } from './heard-run.ts';
import type { Report } from './protocol.ts';
import type { RunFolder } from './run-folder.ts';

export const CHECK_MS = 100;

/** A simulation never sleeps, so after this many checks in a row it waits for something outside. */
const BLOCKED_CHECKS = 15;
const DISK_CHECKS = 10;
/** CPU time without a switch of goroutines. A loop in another module has no ticks, and may wait for the clock. */
const STUCK_CPU_MS = 10_000;
/** On the real clock: the time for a failed test to end by itself, and for Go's own alarm to print the goroutines. */
const GRACE_MS = 10_000;
/** What each process may take beside its share of the limit. */
const PROCESS_BYTES = 4 * 2 ** 20;
/** Go's race detector takes five to ten times the memory. */
const RACE_FACTOR = 8;

/** The memory of all processes together. A heap grows to twice its live objects before Go collects the garbage. */
export function memoryBytesOf({ limits, seeksRaces }: BinaryRun): number {
  return 2 * (limits?.memoryMb ?? Number.POSITIVE_INFINITY) * 2 ** 20 * (seeksRaces ? RACE_FACTOR : 1);
}

/** Holds all processes of a native run to its limits. It counts real time in checks, which Ctrl-Z stops, too. */
export class RunWatch {
  readonly #run: BinaryRun;
  readonly #heard: HeardRun;
  readonly #folder: RunFolder;
  readonly #cores = new CoreWatch();
  #checks = 0;
  #endedTests = 0;
  #checksBeforeTest = 0;
  #checksAsleep = 0;
  #checksSinceFailure = 0;
  /** The sum of all increases. Linux forgets the time of a child whose parent has chosen not to wait for it. */
  #cpuMs = 0;
  #lastSeenCpuMs = 0;
  #levelMs = 0;
  #progressAtCpuMs = 0;

  constructor(run: BinaryRun, heard: HeardRun, folder: RunFolder) {
    this.#run = run;
    this.#heard = heard;
    this.#folder = folder;
  }

  /** Called when the report has been heard. */
  onReport({ kind }: Report): void {
    this.#checksAsleep = 0;
    if (kind === 'progress') this.#progressAtCpuMs = this.#cpuMs;
    if (this.#heard.endedTests > this.#endedTests) {
      this.#endedTests = this.#heard.endedTests;
      this.#cpuMs = 0;
      this.#checksBeforeTest = this.#checks;
      this.#checksSinceFailure = 0;
    }
  }

  /** Returns true if the run has to end now. The reason is then in what was heard. */
  check(pid: number, strays?: readonly number[]): boolean {
    const { hasRealClock } = this.#run;
    const usage = usageOf(pid, strays);
    const { cpuMs } = usage;
    if (hasRealClock) this.#heard.hearWait(this.#cores.look(pid));
    this.#checks++;
    this.#checksAsleep = !hasRealClock && cpuMs === this.#lastSeenCpuMs && isAsleep(pid) ? this.#checksAsleep + 1 : 0;
    // One look may miss a child whose time is just passing to its parent.
    const levelMs = Math.max(cpuMs, this.#lastSeenCpuMs);
    this.#cpuMs += Math.max(0, levelMs - this.#levelMs);
    this.#levelMs = levelMs;
    this.#lastSeenCpuMs = cpuMs;
    const limit = this.#exceededLimit(usage);
    if (limit === undefined) return hasRealClock ? this.#isLate() : this.#hasLeft();
    this.#heard.stopped = limit;
    return true;
  }

  #exceededLimit({ bytes, processes }: Usage): BinaryEnd['end'] | undefined {
    const { limits } = this.#run;
    if (limits === undefined) return undefined;
    if (processes > CAPACITY.processes) return 'process-limit';
    if (bytes > memoryBytesOf(this.#run) + processes * PROCESS_BYTES) return 'out-of-memory';
    if (this.#checks % DISK_CHECKS === 0 && this.#folder.isOverfull()) return 'disk-limit';
    return this.#cpuMs > 1_000 * limits.cpuS ? 'out-of-cpu-time' : undefined;
  }

  #isLate(): boolean {
    const heard = this.#heard;
    const lateMs = (this.#checks - this.#checksBeforeTest) * CHECK_MS - (heard.limitMs || Number.POSITIVE_INFINITY);
    this.#checksSinceFailure = heard.endsSoon ? this.#checksSinceFailure + 1 : 0;
    const isAbandoned = this.#checksSinceFailure * CHECK_MS > GRACE_MS;
    if (lateMs > 0 || isAbandoned) heard.stopped ??= isAbandoned ? 'abandoned' : 'timeout';
    return lateMs > (this.#run.together ? 0 : GRACE_MS) || isAbandoned;
  }

  #hasLeft(): boolean {
    const heard = this.#heard;
    if (heard.hasBegun && this.#checksAsleep >= BLOCKED_CHECKS)
      heard.restart ??= { realClock: 'the test used a system call that blocks' };
    if (this.#cpuMs - this.#progressAtCpuMs > STUCK_CPU_MS)
      heard.restart ??= { realClock: `code outside the module ran for ${STUCK_CPU_MS / 1_000} s without a pause` };
    return heard.restart !== undefined;
  }
}

/** Measures how long other programs keep a run's threads from the cores. */
class CoreWatch {
  readonly #cores = availableParallelism();
  #threads: ReadonlyMap<string, ThreadTime> = new Map();
  #atMs = performance.now();

  /** The wait since the last look. */
  look(pid: number): CoreWait {
    const threads = threadTimes(pid);
    const spanMs = performance.now() - this.#atMs;
    const sumOf = (key: keyof ThreadTime): number =>
      [...threads].reduce((sum, [id, time]) => sum + time[key] - (this.#threads.get(id)?.[key] ?? 0), 0);
    const ranMs = sumOf('ranMs');
    // Threads that wait for each other would do so on an idle machine, too. So code cannot spin its way out of a verdict.
    const idealMs = Math.min(ranMs + sumOf('queuedMs'), this.#cores * spanMs);
    this.#threads = threads;
    this.#atMs += spanMs;
    return { spanMs, waitMs: Math.max(0, idealMs - ranMs) / Math.max(1, idealMs / spanMs) };
  }
}
