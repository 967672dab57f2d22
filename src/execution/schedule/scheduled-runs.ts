import { Conditions } from '../../base/conditions.ts';
import type { FinishedRun, PlannedRun } from '../../verdict/run-result.ts';
import { isLong } from '../plan.ts';
import type { RunningTest } from '../run-progress.ts';
import { PlannedSearches } from '../search/planned-searches.ts';
import { TestRunner, type TestRunnerOptions } from '../test-runner.ts';
import type { ScheduleRules } from './rules.ts';
import { type Schedule, schedule } from './schedule.ts';

/** Gives a run the runner for its code. That runner is closed if the run is no longer needed. */
export type RunnerFor = (code: TestRunnerOptions) => TestRunner;

interface Options {
  jobs: number;
  play(plannedRun: PlannedRun, runnerFor: RunnerFor): Promise<FinishedRun>;
  onSchedule?: ((schedule: Schedule) => void) | undefined;
  /** True to begin runs in the order of the plan, for output that follows that order. */
  keepsOrder?: boolean;
  signal?: AbortSignal | undefined;
}

/** Scheduling reads the whole plan, so a large plan is scheduled only about this often. */
const SCHEDULES_MAX = 500;
/** Early failures must show at once, so a batch is at most this share of the runs so far. */
const BATCH_SHARE_MAX = 0.05;
/** Few correct runs of the handout's tests take this long. */
const OVERDUE_MS = { native: 5_000, wasm: 15_000 } as const;
const LONG_TEST_FACTOR = 4;
/**
 * The time for the last runs of a command that is stopping. A budget of work would not do, because one run may take a minute, and
 * its work is known only afterwards.
 */
const LAST_RUNS_MS = 1_000;
const TICK_MS = 100;

/** Makes the runs that the scheduler asks for, several at a time. */
export class ScheduledRuns {
  readonly #plan: readonly PlannedRun[];
  readonly #options: Options;
  readonly #ended = new Map<PlannedRun, FinishedRun>();
  readonly #running = new Map<PlannedRun, AbortController>();
  readonly #overdue = new Set<PlannedRun>();
  readonly #idle: { code: TestRunnerOptions; runner: TestRunner }[] = [];
  readonly #errors: unknown[] = [];
  readonly #changes = new Conditions();
  #changeCount = 0;
  /** The runs that have a runner, the oldest first. The others wait for a build or an explanation. */
  readonly #playing = new Map<TestRunner, { name: string; sinceMs: number }>();
  #isInterrupted = false;
  /** The time for which runs have played since the command began to stop; undefined before that. */
  #stoppingMs: number | undefined;

  constructor(plan: readonly PlannedRun[], options: Options) {
    this.#plan = plan;
    this.#options = options;
    options.signal?.addEventListener('abort', () => this.#noteChange());
  }

  /**
   * Runs until nothing is due. A second call with other rules repeats no run.
   *
   * @throws the first error of a run, or the reason of the signal.
   */
  async run(rules: ScheduleRules): Promise<FinishedRun[]> {
    const searches = new PlannedSearches(this.#plan, this.#ended, rules.remembered);
    const clock = setInterval(() => this.#tick(), TICK_MS);
    try {
      for (;;) {
        const isOutOfTime = this.#isOutOfTime;
        const current = schedule(this.#plan, this.#ended, { ...rules, overdue: this.#overdue, isOutOfTime });
        // A failure that a worker has found in advance may turn out to be beyond the budget.
        this.#stoppingMs = current.isStopping ? (this.#stoppingMs ?? 0) : undefined;
        if (isOutOfTime && !current.isStopping) continue;
        this.#options.onSchedule?.(current);
        if (current.due.length === 0) return [...current.results.values()];
        await this.#follow(current, searches, rules);
      }
    } finally {
      clearInterval(clock);
      for (const run of this.#running.values()) run.abort();
      await this.#changes.until(() => this.#running.size === 0);
      for (const { runner } of this.#idle.splice(0)) runner.close();
    }
  }

  /** The number of runs that are being played. */
  get count(): number {
    return this.#playing.size;
  }

  /** The run that has been going on for the longest time. */
  get oldest(): RunningTest | undefined {
    const [first] = this.#playing;
    if (first === undefined) return undefined;
    const [{ virtualMs, checkerSteps }, { name, sinceMs }] = first;
    return { name, realMs: performance.now() - sinceMs, virtualMs, checkerSteps };
  }

  /** Ends all runs, and tells where the oldest one stood. It is for a process that is about to end: `run` never returns. */
  async interrupt(): Promise<RunningTest | undefined> {
    this.#isInterrupted = true;
    const { oldest } = this;
    const [runner, ...others] = this.#playing.keys();
    for (const other of others) other.close();
    return oldest && { ...oldest, openCall: await runner?.interrupt() };
  }

  /** Works on a schedule until it is time for the next one. */
  async #follow({ due, results }: Schedule, searches: PlannedSearches, rules: ScheduleRules): Promise<void> {
    const { jobs, keepsOrder, signal } = this.#options;
    const wanted = new Set(due);
    for (const [planned, run] of this.#running) if (!wanted.has(planned)) run.abort();
    const order = keepsOrder ? [...results.keys()].filter((each) => wanted.has(each)) : due;
    const waiting = new Set(order.filter((each) => !this.#running.has(each)));
    const batch = Math.min(due.length, this.#plan.length / SCHEDULES_MAX, this.#ended.size * BATCH_SHARE_MAX);
    const lastChange = this.#changeCount + Math.ceil(batch);
    do {
      signal?.throwIfAborted();
      for (const planned of waiting) {
        // The port of an overdue run must not wait for that run.
        const isUrgent = this.#overdue.size > 0 && planned === due[0];
        if (this.#running.size >= jobs + Number(isUrgent)) break;
        const plannedRun = searches.runFor(planned);
        if (plannedRun === undefined) continue;
        waiting.delete(planned);
        void this.#make(planned, plannedRun, rules);
      }
      const seen = this.#changeCount;
      await this.#changes.until(() => this.#changeCount > seen);
      if (this.#errors.length > 0) throw this.#errors[0];
    } while (this.#changeCount < lastChange && !this.#isOutOfTime);
  }

  /** @param plannedRun the run that a search has chosen for its planned place, or else the planned run itself. */
  async #make(planned: PlannedRun, plannedRun: PlannedRun, { stopsAt }: ScheduleRules): Promise<void> {
    const stop = new AbortController();
    this.#running.set(planned, stop);
    let release = () => {};
    const runnerFor: RunnerFor = (code) => {
      stop.signal.throwIfAborted();
      const runner = this.#takeRunner(code);
      const mayBeOverdue =
        stopsAt === 'course' && planned.test.ports?.length && !planned.variation && code.consoleFd === undefined;
      const timer = mayBeOverdue ? setTimeout(() => this.#noteOverdue(planned), overdueMsOf(planned)) : undefined;
      stop.signal.addEventListener('abort', () => runner.close());
      this.#playing.set(runner, { name: planned.test.id, sinceMs: performance.now() });
      release = () => {
        this.#playing.delete(runner);
        clearTimeout(timer);
        if (!stop.signal.aborted) this.#idle.push({ code, runner });
      };
      return runner;
    };
    try {
      const result = await this.#options.play(plannedRun, runnerFor);
      if (stop.signal.aborted) return;
      this.#ended.set(planned, result);
      this.#overdue.delete(planned);
    } catch (error) {
      if (!stop.signal.aborted) this.#errors.push(error);
    } finally {
      release();
      this.#running.delete(planned);
      this.#noteChange();
    }
  }

  /** Ports and the handout's tests may alternate, so each job keeps one runner in reserve. */
  #takeRunner(code: TestRunnerOptions): TestRunner {
    const at = this.#idle.findLastIndex((each) => each.code === code);
    const [kept] = at < 0 ? [] : this.#idle.splice(at, 1);
    if (this.#idle.length > this.#options.jobs) this.#idle.shift()?.runner.close();
    return kept?.runner ?? new TestRunner(code);
  }

  get #isOutOfTime(): boolean {
    return (this.#stoppingMs ?? 0) >= LAST_RUNS_MS;
  }

  #tick(): void {
    if (this.#stoppingMs === undefined || this.#playing.size === 0 || this.#isOutOfTime) return;
    this.#stoppingMs += TICK_MS;
    if (this.#isOutOfTime) this.#noteChange();
  }

  #noteOverdue(planned: PlannedRun): void {
    this.#overdue.add(planned);
    this.#noteChange();
  }

  #noteChange(): void {
    if (this.#isInterrupted) return;
    this.#changeCount++;
    this.#changes.signal();
  }
}

function overdueMsOf(planned: PlannedRun): number {
  return OVERDUE_MS[planned.test.entry.machine ?? 'wasm'] * (isLong(planned) ? LONG_TEST_FACTOR : 1);
}
