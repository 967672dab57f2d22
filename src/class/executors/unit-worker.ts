import { sep } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { machineTrouble } from '../../base/machine-trouble.ts';
import { recordFor } from '../../failures/explain/record-for.ts';
import { type Analyse, causeForClass } from '../../failures/root-cause/add-causes.ts';
import { AnalysisProcess, LimitMet, leftOutCause } from '../../round/analysis-process.ts';
import type { WorkerSource } from '../../runner/execution/idle-workers.ts';
import { asErrorOfLabs } from '../../runner/execution/machine-errors.ts';
import type { ProcessIsolation } from '../../runner/execution/messages.ts';
import { TestRunner } from '../../runner/execution/test-runner.ts';
import { unbuiltRun } from '../../runner/execution/unbuilt-run.ts';
import type { LoadedSubmission } from '../../runner/submission/loaded-submission.ts';
import { costsPoints, judgeUnbuilt } from '../../runner/verdict/build-errors.ts';
import { withCourseStatus } from '../../runner/verdict/course-status.ts';
import { sparingDetector } from '../../runner/verdict/judge-results.ts';
import type { FinishedRun, PlannedRun, RunResult } from '../../runner/verdict/run-result.ts';
import { type GradeSpec, plannedRunOfSpec } from '../record/grade-spec.ts';
import type { UnitRun } from '../record/journal-record.ts';
import type { PendingUnit } from './executor.ts';
import type { LabCode } from './lab-code.ts';

type UnitRequest = Omit<PendingUnit, 'attempt'> & Partial<Pick<PendingUnit, 'attempt'>>;
type ExplainedResult = RunResult & Pick<UnitRun, 'explanation'>;

/** A worker process for the units of one code. Everything that can go wrong ends up in a unit's verdict. */
export class UnitWorker {
  readonly #code: LabCode;
  readonly #limits: GradeSpec['limits'];
  readonly #isolation: ProcessIsolation | undefined;
  readonly #simulators: WorkerSource | undefined;
  #analysis: AnalysisProcess | undefined;
  /** Present once an analysis has met a limit. The code then gets no further one. */
  #limitMet: LimitMet | undefined;
  #runner: TestRunner | undefined;
  /** The build that the runner has. */
  #built: LoadedSubmission | undefined;
  /** True once a unit is repeated. From then on, it takes no simulator that has served another submission. */
  #isExclusive = false;
  #isClosed = false;

  /** @param simulators workers that other submissions use before and after this one, if nodes are in the sandbox. */
  constructor(
    code: LabCode,
    limits: GradeSpec['limits'],
    isolation: ProcessIsolation | undefined,
    simulators?: WorkerSource,
  ) {
    this.#simulators = simulators;
    this.#code = code;
    this.#limits = limits;
    this.#isolation = isolation;
  }

  async run(unit: UnitRequest): Promise<ExplainedResult> {
    const code = this.#code;
    if (code.failure !== undefined) return code.failure;
    const sandbox = this.#isolation?.sandbox;
    try {
      return await this.#grade(unit, code.load(sandbox)).catch(async (error: unknown) => {
        if (!mayComeFromCache(error)) throw error;
        const built = this.#built;
        const anew = await code.loadAnew(sandbox);
        // The same program would fail to load in the same way.
        if (error.code === 'load-error' && isDeepStrictEqual(anew.bundleFiles, built?.bundleFiles)) throw error;
        this.#runner?.close();
        this.#runner = undefined;
        return this.#grade(unit, anew);
      });
    } catch (error) {
      code.failure = verdictOnLoading(error, code);
      return code.failure;
    }
  }

  /** Final, also for a submission that is still being built. */
  close(): void {
    this.#isClosed = true;
    this.#runner?.close();
    this.#analysis?.close();
  }

  async #grade(unit: UnitRequest, loading: Promise<LoadedSubmission> | LoadedSubmission): Promise<ExplainedResult> {
    // Whatever another submission may have left in a simulator cannot confirm a failure.
    if ((unit.attempt ?? 1) > 1 && !this.#isExclusive) {
      this.#isExclusive = true;
      this.#runner?.close();
      this.#runner = undefined;
    }
    this.#runner ??= this.#start(await loading);
    const planned = plannedRunOfSpec(this.#code.spec, unit);
    // Only Go has a race detector.
    const isGo = Object.values(this.#built?.bundleFiles ?? {}).some(({ codePath }) => codePath.endsWith('.wasm'));
    const canSeek = this.#built?.wording.hasGoNames || (isGo && !planned.test.entry.standalone);
    const plannedRun = canSeek ? planned : { ...planned, seeksRaces: false };
    const runner = this.#runner;
    const beforeMs = runner.client.spent.ms;
    const { run } = await sparingDetector(plannedRun, (each) => graded(runner, each, unit.confirms));
    // A failure may cause replays that take much longer than its own run.
    return {
      ...(await this.#explain({ plannedRun, run }, unit, runner)),
      durationMs: runner.client.spent.ms - beforeMs,
    };
  }

  async #explain({ plannedRun, run }: FinishedRun, unit: UnitRequest, runner: TestRunner): Promise<ExplainedResult> {
    if (unit.explainsWith === undefined || run.failure?.kind === 'build') return run;
    const rootCause = await causeForClass({ plannedRun, run }, this.#analyser(runner, unit));
    return rootCause ? { ...run, explanation: { rootCause } } : run;
  }

  #analyser(runner: TestRunner, { explainsWith: hints }: UnitRequest): Analyse {
    const submission = known(this.#built, 'build of the runner');
    const { folder, texts, showFrom } = submission;
    const sources = { folder, texts, showFrom };
    const analyse: Analyse = async (failed, depth) => {
      if (this.#limitMet !== undefined) throw this.#limitMet;
      const { failure, plannedRun } = failed;
      if (depth === undefined) {
        const [rootCause] = (await this.#analyse('ownCauses', { failures: [failure], sources })) ?? [];
        return rootCause;
      }
      const record = (await recordFor(failed, runner, { depth }))?.observations.record;
      const map = submission.sourceMap(plannedRun.test.entry.name);
      return record && (await this.#analyse('cause', { failure, record, sources, depth, hints }, map))?.rootCause;
    };
    return (failed, depth) =>
      analyse(failed, depth).catch((error: unknown) => {
        // A submission can send anything. Its other failures may still have explanations.
        if (!(error instanceof LimitMet)) return undefined;
        this.#limitMet = error;
        return leftOutCause(error);
      });
  }

  readonly #analyse: AnalysisProcess['analyse'] = async (kind, request, map) => {
    const borrowed = AnalysisProcess.borrow();
    this.#analysis = borrowed;
    return borrowed.analyse(kind, request, map).finally(() => {
      this.#analysis = undefined;
      borrowed.giveBack();
    });
  };

  #start(submission: LoadedSubmission): TestRunner {
    this.#built = submission;
    const simulators = this.#simulators;
    const runner = new TestRunner({
      submission,
      limits: this.#limits,
      consoleFd: undefined,
      isolation: this.#isolation,
      simulators: simulators && { take: (request) => simulators.take({ ...request, isExclusive: this.#isExclusive }) },
    });
    if (this.#isClosed) runner.close();
    return runner;
  }
}

/** A repeat that fails like the first run has the same verdict by the course's checks, which may take a much longer run. */
async function graded(runner: TestRunner, plannedRun: PlannedRun, first: PendingUnit['confirms']) {
  if (first === undefined) return runner.grade(plannedRun);
  const { run } = await runner.judge(plannedRun);
  if (run.failure?.isBeyondCourse && run.digest === first.digest)
    return { run: { ...run, courseStatus: first.courseStatus } };
  return { run: await withCourseStatus(plannedRun, run, async (longer) => (await runner.run(longer)).run) };
}

/** True for an error that only a build without the cache can confirm. A build that has run into its limits is not repeated. */
function mayComeFromCache(error: unknown): error is LabsError {
  if (!(error instanceof LabsError) || error.code === 'build-limit') return false;
  return error.code === 'damaged-cache' || costsPoints(error);
}

/** Code that cannot be loaded has failed every test; that we could not load it costs no points. */
function verdictOnLoading(thrown: unknown, code: LabCode): RunResult {
  const error = machineTrouble(thrown) ?? thrown;
  if (error instanceof LabsError) {
    const reason = code.withoutPlace(error.message);
    const told = costsPoints(error) ? reason : reason.replace(/:?$/m, `: ${error.hint}`);
    const places = error.places.filter(({ file }) => file.startsWith(code.folder + sep));
    return judgeUnbuilt(unbuiltRun(told, { places, showFrom: code.folder }), error);
  }
  const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return asErrorOfLabs(unbuiltRun(message), 'the harness could not load the submission');
}
