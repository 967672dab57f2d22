import { CellRunner, type CellRunnerOptions } from '../../execution/cell-runner.ts';
import { IdleWorkers } from '../../execution/idle-workers.ts';
import type { LabBuild } from './lab-build.ts';

/**
 * The worker processes of a page, which outlive a save. A task begins at once. It throws a LabsError when the code fails while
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

  close(): void {
    this.#workers.close();
  }

  /** Lends a runner for a build to a task, until the signal ends it. */
  async use<Result>(
    { submission }: LabBuild,
    signal: AbortSignal,
    task: (runner: CellRunner) => Promise<Result>,
  ): Promise<Result> {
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
