import { CellRunner, type CellRunnerOptions } from '../../execution/cell-runner.ts';
import { judgeCell, type RunCell, withCourseStatus } from '../../execution/judge-cell.ts';
import type { Cell } from '../../execution/plan.ts';
import { WorkerProcess } from '../../execution/worker-process.ts';
import type { Aspect } from '../../labs/lab-test/observed-run/observed-run.ts';
import type { LabBuild } from './lab-build.ts';

/** Time without work after which the processes end, and give their memory back. */
const REST_MS = 3_000;

export type Outcome = Awaited<ReturnType<CellRunner['run']>>;

export interface Job {
  build: LabBuild;
  cell: Cell;
  aspect?: Aspect;
  /** Ends the run, and with it its process. */
  signal: AbortSignal;
}

/**
 * The worker processes of a page. A process runs the code of one build, and is used again for it. One more process has
 * started already and waits for code, so that the first run after a save does not wait for Node.
 */
export class Workers {
  readonly #limits: CellRunnerOptions['limits'];
  readonly #size: number;
  readonly #busy = new Set<CellRunner>();
  #idle: { id: string; runner: CellRunner }[] = [];
  #spare: WorkerProcess | undefined;
  #rest: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** @param size number of processes above which idle ones end. */
  constructor(limits: CellRunnerOptions['limits'], size: number) {
    this.#limits = limits;
    this.#size = size;
  }

  /** Runs a cell at once. @throws LabsError when the code fails while it is loaded, and the reason of an aborted signal. */
  async run({ build, cell, aspect, signal }: Job): Promise<Outcome> {
    signal.throwIfAborted();
    clearTimeout(this.#rest);
    const runner = this.#take(build);
    const stop = () => runner.close();
    if (this.#isClosed) stop();
    signal.addEventListener('abort', stop);
    this.#busy.add(runner);
    try {
      const outcome = await runner.run(cell, aspect);
      signal.throwIfAborted();
      this.#idle.push({ id: build.id, runner });
      return outcome;
    } finally {
      signal.removeEventListener('abort', stop);
      this.#busy.delete(runner);
      this.prepare();
      if (this.#busy.size === 0) this.#rest = setTimeout(() => this.release(), REST_MS).unref();
    }
  }

  /** Runs a cell, and returns its verdict ({@link judgeCell}). */
  async judge(job: Job): Promise<Outcome> {
    const { run, observations } = await this.run(job);
    return { run: await judgeCell(job.cell, run, this.#runCell(job)), observations };
  }

  /** The same with the course's verdict, for the board. */
  async grade(job: Job): Promise<Outcome> {
    const { run, observations } = await this.judge(job);
    return { run: await withCourseStatus(job.cell, run, this.#runCell(job)), observations };
  }

  /** Starts the process that waits for code. */
  prepare(): void {
    if (!this.#isClosed) this.#spare ??= new WorkerProcess({ memoryMb: this.#limits.memoryMb, consoleFd: undefined });
  }

  /** Ends the processes that have run code, and have nothing to do now. */
  release(): void {
    for (const { runner } of this.#idle.splice(0)) runner.close();
  }

  close(): void {
    this.#isClosed = true;
    this.release();
    for (const runner of this.#busy) runner.close();
    this.#spare?.close();
  }

  #runCell({ build, signal }: Job): RunCell {
    return async (cell) => (await this.run({ build, cell, signal })).run;
  }

  #take({ id, submission }: LabBuild): CellRunner {
    const known = this.#idle.find((each) => each.id === id);
    this.#idle = this.#idle.filter((each) => each !== known);
    if (known !== undefined) return known.runner;
    while (this.#idle.length > 0 && this.#idle.length + this.#busy.size >= this.#size)
      this.#idle.shift()?.runner.close();
    const spare = this.#spare;
    this.#spare = undefined;
    return new CellRunner({ submission, limits: this.#limits, consoleFd: undefined, spare });
  }
}
