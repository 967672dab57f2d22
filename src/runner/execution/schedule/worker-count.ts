import type { LabTest } from '../../../testkit/lab-test/lab-test.ts';
import type { FinishedRun, PlannedRun } from '../../verdict/run-result.ts';

/** What further workers cost a command. */
export interface WorkerCosts {
  /** The CPU time in which a new worker starts, and compiles the simulator and the student's code. */
  startMs: number;
  /** The number of workers that earlier commands have left, and that nobody has taken. These cost nothing. */
  idle(): number;
}

/** The work that nobody has begun. */
export interface Backlog {
  runs: Iterable<PlannedRun>;
  shares: number;
  /** The time for which the oldest run has been going on. If that run hangs, the others should not wait for it. */
  oldestMs: number;
}

/** Typical times of a warm worker. They decide only the number of workers, and so change no result. */
const USUAL_MS = { run: 100, longRun: 1_000, shortRuns: 2_500, share: 50 } as const;
/** The typical times weigh as much as measured runs of this length, so that the slow first runs of a new worker do not mislead. */
const PRIOR_MS = 5_000;

function usualMsOf({ isLong, shortRuns }: LabTest): number {
  return (isLong ? USUAL_MS.longRun : USUAL_MS.run) + (shortRuns ? USUAL_MS.shortRuns : 0);
}

/** Tells whether a run needs a worker. A native test is a process of its own, which starts at once. */
export function needsWorker({ test }: PlannedRun): boolean {
  return test.entry.machine !== 'native';
}

/** Decides how many workers a command uses, up to its jobs. */
export class WorkerCount {
  readonly #costs: WorkerCosts;
  #started = 1;
  #usualMs = PRIOR_MS;
  #measuredMs = PRIOR_MS;

  constructor(costs: WorkerCosts) {
    this.#costs = costs;
  }

  /** Learns how fast this code runs on this computer. */
  note({ plannedRun, run, isCached }: FinishedRun): void {
    if (isCached || !needsWorker(plannedRun)) return;
    this.#usualMs += usualMsOf(plannedRun.test);
    this.#measuredMs += run.durationMs;
  }

  /**
   * Tells whether one more run may begin beside those of `busy` workers. With n workers, work of R ms ends after R / n. A further
   * one that costs S makes that (R + S) / (n + 1), which is less only if R / n exceeds S.
   */
  admits(busy: number, { runs, shares, oldestMs }: Backlog): boolean {
    this.#started = Math.max(this.#started, this.#costs.idle());
    if (busy < this.#started) return true;
    let usualMs = shares * USUAL_MS.share;
    for (const each of runs) usualMs += needsWorker(each) ? usualMsOf(each.test) : 0;
    const remainingMs = (usualMs * this.#measuredMs) / this.#usualMs + oldestMs;
    if (remainingMs / busy <= this.#costs.startMs) return false;
    this.#started = busy + 1;
    return true;
  }
}
