import { availableParallelism } from 'node:os';
import { type ThreadTime, threadTimes } from '../../../sandbox/process-tree.ts';
import type { CoreWait } from '../core-waits.ts';

/** Measures how long other programs keep a run's threads from the cores. */
export class CoreWatch {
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
