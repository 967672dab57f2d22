import { Conditions } from '../../../base/conditions.ts';
import type { FinishedRun, PlannedRun } from '../../verdict/run-result.ts';
import type { RunningTest } from '../run-progress.ts';
import { PlannedSearches } from '../search/planned-searches.ts';
import type { ShareOffer } from '../shares/play-in-shares.ts';
import type { TestRunner, TestRunnerOptions } from '../test-runner.ts';
import type { ScheduleRules } from './rules.ts';
import { Runners } from './runners.ts';
import { type Schedule, schedule } from './schedule.ts';
import { needsWorker, type WorkerCosts, WorkerCount } from './worker-count.ts';

/** Gives a run the runner for its code. That runner is closed if the run is no longer needed. */
export type RunnerFor = (code: TestRunnerOptions) => TestRunner;

interface Options {
  jobs: number;
  /** Absent: every job gets a worker. */
  costs?: WorkerCosts;
  play(plannedRun: PlannedRun, runnerFor: RunnerFor): Promise<FinishedRun>;
  onSchedule?: ((schedule: Schedule) => void) | undefined;
  /** True to begin runs in the order of the plan, for output that follows that order. */
  keepsOrder?: boolean;
  signal?: AbortSignal | undefined;
}

/** What one job is doing: a planned run, or a share of another job's test. */
type Task = { planned: PlannedRun; offer?: undefined } | { planned?: undefined; offer: ShareOffer };

/** Scheduling reads the whole plan, so a large plan is scheduled only about this often. */
const SCHEDULES_MAX = 500;
/** Early failures must show at once, so a batch is at most this share of the runs so far. */
const BATCH_SHARE_MAX = 0.05;
/**
 * The time for the last runs of a command that is stopping. A budget of work would not do, because one run may take a minute, and
 * its work is known only afterwards.
 */
const LAST_RUNS_MS = 1_000;
const TICK_MS = 100;

/** Makes the runs that the scheduler asks for, several at a time. A job that gets no run helps with the short runs of another. */
export class ScheduledRuns {
  readonly #plan: readonly PlannedRun[];
  readonly #options: Options;
  readonly #runners: Runners;
  readonly #workers: WorkerCount;
  readonly #ended = new Map<PlannedRun, FinishedRun>();
  readonly #tasks = new Map<Task, AbortController>();
  readonly #errors: unknown[] = [];
  readonly #changes = new Conditions();
  /** The number of planned runs that have ended or were given up. */
  #runCount = 0;
  /** True if work may begin that could not begin before. */
  #hasChanged = false;
  #isInterrupted = false;
  /** The time for which runs have played since the command began to stop; undefined before that. */
  #stoppingMs: number | undefined;

  constructor(plan: readonly PlannedRun[], options: Options) {
    this.#plan = plan;
    this.#options = options;
    this.#runners = new Runners(options.jobs, () => this.#noteChange());
    this.#workers = new WorkerCount(options.costs ?? { startMs: 0, idle: () => options.jobs });
    options.signal?.addEventListener('abort', () => this.#noteChange());
  }

  /**
   * Runs until nothing is due.
   *
   * @throws the first error of a run, or the reason of the signal.
   */
  async run(rules: ScheduleRules): Promise<FinishedRun[]> {
    const searches = new PlannedSearches(this.#plan, this.#ended, rules.remembered);
    const clock = setInterval(() => this.#tick(), TICK_MS);
    try {
      for (;;) {
        const isOutOfTime = this.#isOutOfTime;
        const current = schedule(this.#plan, this.#ended, { ...rules, isOutOfTime });
        // A failure that a worker has found in advance may turn out to be beyond the budget.
        this.#stoppingMs = current.isStopping ? (this.#stoppingMs ?? 0) : undefined;
        if (isOutOfTime && !current.isStopping) continue;
        this.#options.onSchedule?.(current);
        if (current.due.length === 0) return [...current.results.values()];
        await this.#follow(current, searches);
      }
    } finally {
      clearInterval(clock);
      for (const stop of this.#tasks.values()) stop.abort();
      await this.#changes.until(() => this.#tasks.size === 0);
      this.#runners.closeIdle();
    }
  }

  /** The number of runs that are being played. The other tasks wait for a build or an explanation. */
  get count(): number {
    return this.#runners.count;
  }

  /** The run that has been going on for the longest time. */
  get oldest(): RunningTest | undefined {
    return this.#runners.oldest;
  }

  /** Ends all runs, and tells where the oldest one stood. It is for a process that is about to end: `run` never returns. */
  interrupt(): Promise<RunningTest | undefined> {
    this.#isInterrupted = true;
    return this.#runners.interrupt();
  }

  /** Works on a schedule until it is time for the next one. */
  async #follow({ due, results }: Schedule, searches: PlannedSearches): Promise<void> {
    const { keepsOrder, signal } = this.#options;
    const wanted = new Set(due);
    const waiting = new Set(keepsOrder ? [...results.keys()].filter((each) => wanted.has(each)) : due);
    for (const [{ planned }, stop] of this.#tasks) if (planned !== undefined && !waiting.delete(planned)) stop.abort();
    const batch = Math.min(due.length, this.#plan.length / SCHEDULES_MAX, this.#ended.size * BATCH_SHARE_MAX);
    const lastRun = this.#runCount + Math.max(1, Math.ceil(batch));
    do {
      signal?.throwIfAborted();
      this.#hasChanged = false;
      this.#beginWork(waiting, searches);
      await this.#changes.until(() => this.#hasChanged);
      if (this.#errors.length > 0) throw this.#errors[0];
    } while (this.#runCount < lastRun && !this.#isOutOfTime);
  }

  /** Gives the free jobs the waiting runs, and then shares. */
  #beginWork(waiting: Set<PlannedRun>, searches: PlannedSearches): void {
    for (const planned of waiting) {
      if (!this.#hasRoom(waiting, planned)) return;
      const plannedRun = searches.runFor(planned);
      if (plannedRun === undefined) continue;
      waiting.delete(planned);
      void this.#work({ planned }, planned.test.id, async (runnerFor, signal) => {
        const result = await this.#options.play(plannedRun, runnerFor);
        if (signal.aborted) return;
        this.#ended.set(planned, result);
        this.#workers.note(result);
      });
    }
    for (const { offer, code, name } of this.#runners.offers)
      while (offer.shares.waiting > 0 && this.#hasRoom(waiting))
        void this.#work({ offer }, name, (runnerFor) => runnerFor(code).client.help(offer));
  }

  /** @param planned absent for a share. */
  #hasRoom(waiting: ReadonlySet<PlannedRun>, planned?: PlannedRun): boolean {
    if (this.#tasks.size >= this.#options.jobs) return false;
    if (planned !== undefined && !needsWorker(planned)) return true;
    const busy = [...this.#tasks.keys()].filter(
      (task) => task.planned === undefined || needsWorker(task.planned),
    ).length;
    const shares = this.#runners.offers.reduce((sum, { offer }) => sum + offer.shares.waiting, 0);
    return this.#workers.admits(busy, { runs: waiting, shares, oldestMs: this.oldest?.realMs ?? 0 });
  }

  async #work(
    task: Task,
    name: string,
    play: (runnerFor: RunnerFor, signal: AbortSignal) => Promise<void>,
  ): Promise<void> {
    const stop = new AbortController();
    const { signal } = stop;
    let runner: TestRunner | undefined;
    this.#tasks.set(task, stop);
    try {
      await play((code) => (runner = this.#runners.take(code, name, signal)), signal);
    } catch (error) {
      if (!signal.aborted) this.#errors.push(error);
    } finally {
      if (runner !== undefined) this.#runners.giveBack(runner);
      this.#tasks.delete(task);
      if (task.planned !== undefined) this.#runCount++;
      this.#noteChange();
    }
  }

  get #isOutOfTime(): boolean {
    return (this.#stoppingMs ?? 0) >= LAST_RUNS_MS;
  }

  /** Ends the shares of tests that have their result. And as a run takes longer, a further worker may become worth its cost. */
  #tick(): void {
    for (const [{ offer }, stop] of this.#tasks) if (offer !== undefined && !this.#runners.isOpen(offer)) stop.abort();
    if (this.#stoppingMs !== undefined && this.count > 0) this.#stoppingMs += TICK_MS;
    this.#noteChange();
  }

  #noteChange(): void {
    if (this.#isInterrupted) return;
    this.#hasChanged = true;
    this.#changes.signal();
  }
}
