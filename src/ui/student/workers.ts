import { CellRunner, type CellRunnerOptions, type Observed } from '../../execution/cell-runner.ts';
import { IdleWorkers } from '../../execution/idle-workers.ts';
import type { Cell } from '../../execution/plan.ts';
import type { Aspect } from '../../labs/lab-test/observed-run/observed-run.ts';
import type { LabBuild } from './lab-build.ts';

export interface Job {
  build: LabBuild;
  cell: Cell;
  aspect?: Aspect;
  /** Ends the run. */
  signal: AbortSignal;
}

/**
 * The worker processes of a page, which outlive a save. A job begins at once. It throws a LabsError when the code fails while
 * it is loaded, and the reason of an aborted signal.
 */
export class Workers {
  readonly #limits: CellRunnerOptions['limits'];
  readonly #workers: IdleWorkers;

  /** @param size number of idle processes that are kept. */
  constructor(limits: CellRunnerOptions['limits'], size: number) {
    this.#limits = limits;
    this.#workers = new IdleWorkers(size);
  }

  judge(job: Job): Promise<Observed> {
    return this.#use(job, (runner) => runner.judge(job.cell, job.aspect));
  }

  /** With the course's verdict, for the board. */
  grade(job: Job): Promise<Observed> {
    return this.#use(job, (runner) => runner.grade(job.cell, job.aspect));
  }

  close(): void {
    this.#workers.close();
  }

  async #use(
    { build: { submission }, signal }: Job,
    task: (runner: CellRunner) => Promise<Observed>,
  ): Promise<Observed> {
    signal.throwIfAborted();
    const runner = new CellRunner({ submission, limits: this.#limits, consoleFd: undefined, workers: this.#workers });
    const stop = () => runner.close();
    signal.addEventListener('abort', stop);
    try {
      return await task(runner);
    } finally {
      signal.removeEventListener('abort', stop);
      stop();
      signal.throwIfAborted();
    }
  }
}
