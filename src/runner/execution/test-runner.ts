import { ftruncateSync } from 'node:fs';
import type { Aspect } from '../../testkit/lab-test/observed-run/observed-run.ts';
import { withCourseStatus } from '../verdict/course-status.ts';
import { type FinishedRun, type PlannedRun, type RunResult, shownRunOf } from '../verdict/run-result.ts';
import { judgeRun, type PlayRun } from '../verdict/run-rulings.ts';
import { withBlame } from './holds/with-blame.ts';
import type { OnOffer } from './shares/play-in-shares.ts';
import type { Bounds } from './work.ts';
import { type ClientOptions, type Observed, WorkerClient } from './worker-client.ts';

export interface TestRunnerOptions extends ClientOptions {
  /** Hears of a run that has failed a stricter check, before its seed is played again for the course's verdict. */
  onEarlyFailure?: ((result: FinishedRun) => void) | undefined;
}

/** Judges runs. It applies the rulings, and gets each run that they ask for from its client, which alone knows the workers. */
export class TestRunner {
  readonly client: WorkerClient;
  readonly #options: TestRunnerOptions;
  readonly #playRun: PlayRun = async (plannedRun) => (await this.run(plannedRun)).run;

  /** @param onOffer present if other workers may help with a test's short runs. */
  constructor(options: TestRunnerOptions, onOffer?: OnOffer) {
    this.#options = options;
    this.client = new WorkerClient(options, onOffer);
  }

  /** Makes a run without a verdict ({@link WorkerClient.run}). */
  run(plannedRun: PlannedRun, aspect?: Aspect, bounds?: Bounds): Promise<Observed> {
    return this.client.run(plannedRun, aspect, bounds);
  }

  /** Makes a run, and returns its verdict ({@link judgeRun}). */
  async judge(plannedRun: PlannedRun, aspect?: Aspect): Promise<Observed> {
    const { run: ended, observations } = await this.client.runForVerdict(plannedRun, aspect);
    const run = await judgeRun(plannedRun, ended, this.#playRun);
    const shown = shownRunOf({ plannedRun, run });
    const isWatched = aspect !== undefined || (this.#options.consoleFd !== undefined && !plannedRun.isSilent);
    const seen = shown !== plannedRun && isWatched ? await this.#watchRepeat(shown, aspect) : observations;
    return { run: await this.#withBlame(shown, run), observations: seen };
  }

  /** A repeat that has taken the place of its run was made unseen. Its log replaces that of the run. */
  async #watchRepeat(repeat: PlannedRun, aspect: Aspect | undefined): Promise<Observed['observations']> {
    const { consoleFd } = this.#options;
    if (consoleFd !== undefined && !repeat.isSilent) ftruncateSync(consoleFd);
    return (await this.run({ ...repeat, seeksRaces: false, stopsRepeats: false }, aspect)).observations;
  }

  /** Makes a run for a report or a grade, which also have the course's verdict. */
  async grade(plannedRun: PlannedRun, aspect?: Aspect): Promise<Observed> {
    const { run, observations } = await this.judge(plannedRun, aspect);
    const playLonger: PlayRun = (longer) => {
      if (!this.client.isCached(longer)) this.#options.onEarlyFailure?.({ plannedRun, run });
      return this.#playRun(longer);
    };
    return { run: await withCourseStatus(plannedRun, run, playLonger), observations };
  }

  /** Grades a run for the scheduler, whose budget needs its work. */
  async finish(plannedRun: PlannedRun, aspect?: Aspect): Promise<FinishedRun> {
    const { spent } = this.client;
    const before = { ...spent };
    const { run } = await this.grade(plannedRun, aspect);
    return { plannedRun, run, work: spent.work - before.work, isCached: spent.runs === before.runs };
  }

  close(): void {
    this.client.close();
  }

  /** Adds to the failure of a port with holds which of them matter. */
  #withBlame(plannedRun: PlannedRun, run: RunResult): Promise<RunResult> {
    return withBlame(plannedRun, run, {
      shown: (remark) => this.#options.submission.shownRemark(plannedRun.test.entry.name, remark),
      replay: async (varied, workMax) => {
        const workBefore = this.client.spent.work;
        const again = await this.run(varied, undefined, { work: workMax });
        const work = this.client.spent.work - workBefore;
        // A budget must admit the same runs, whether or not a command looks for holds.
        this.client.spent.work = workBefore;
        return { run: again.run, work };
      },
    });
  }
}
