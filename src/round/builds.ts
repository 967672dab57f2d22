import { known } from '../base/assert.ts';
import type { LabsError } from '../base/errors.ts';
import { shownPath } from '../base/paths.ts';
import type { Sandbox } from '../base/sandbox/sandbox.ts';
import { shownLine } from '../base/shown-text.ts';
import { timedWork } from '../runner/execution/timed-work.ts';
import { unbuiltRun } from '../runner/execution/unbuilt-run.ts';
import { snapshotOf } from '../runner/submission/load-version.ts';
import type { LoadedSubmission } from '../runner/submission/loaded-submission.ts';
import type { Snapshot } from '../runner/submission/snapshot.ts';
import type { LoadOptions } from '../runner/submission/submission.ts';
import { concernsOneLab, judgeUnbuilt } from '../runner/verdict/build-errors.ts';
import { provePortError } from '../runner/verdict/prove-port-error.ts';
import type { FinishedRun, PlannedRun } from '../runner/verdict/run-result.ts';
import { judgeOriginalRun } from '../runner/verdict/run-rulings.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';
import type { LabTest } from '../testkit/lab-test/lab-test.ts';
import { loadCode } from './load-code.ts';
import type { CodeOptions } from './plan/options.ts';
import { type Plan, runsOf } from './plan/plan.ts';
import { showsOneRun } from './plan/settings.ts';
import { codeFolderOf } from './plan/workspace.ts';

type Tools = Pick<LoadOptions, 'sandbox' | 'askWorker' | 'signal'>;

const CODE = /\.(go|[cm]?[jt]sx?)$/;

/** The builds of one round. Each is made when a run first needs it, and all are of one version of the sources. */
export class Builds {
  /** The runs whose labs are built together: ours, or all if the plan has only the course's tests. */
  readonly mainRuns: readonly PlannedRun[];
  readonly snapshot: Snapshot;
  /** The options with which any further build gets the same code. */
  readonly options: CodeOptions;
  readonly #plan: Plan;
  readonly #sandbox: Sandbox | undefined;
  readonly #mainLabs: ReadonlySet<LabEntry>;
  readonly #builds = new Map<LabEntry | 'main', Promise<LoadedSubmission | undefined>>();
  readonly #inputs = new Set<string>();
  readonly #errors = new Map<LabEntry, LabsError>();

  constructor(plan: Plan, { sandbox, ...tools }: Tools) {
    const ours = runsOf(plan).filter(({ test }) => test.original === undefined);
    this.mainRuns = ours.length > 0 ? ours : runsOf(plan);
    this.#plan = plan;
    this.#sandbox = sandbox;
    this.snapshot = snapshotOf(plan.workspace.submission);
    this.options = { ...plan.settings.code, ...tools, snapshot: this.snapshot };
    // In `labs ci`, each lab is built by itself, and no error of the code ends the command.
    this.#mainLabs = new Set(plan.settings.command === 'ci' ? [] : this.mainRuns.map(({ test }) => test.entry));
  }

  /** Undefined if the test's lab does not build. @throws LabsError for an error that ends the command. */
  async codeFor({ test }: { test: LabTest }): Promise<LoadedSubmission | undefined> {
    const code = await this.#buildOf(this.#mainLabs.has(test.entry) ? 'main' : test.entry);
    return this.hasError({ test }) ? undefined : code;
  }

  /** Notes that a lab's code has failed while a worker loaded it. @throws the error if it ends the command. */
  async noteError({ test }: PlannedRun, error: unknown): Promise<void> {
    if (!concernsOneLab(error)) throw error;
    if (!this.hasError({ test })) this.#errors.set(test.entry, error);
    if (this.#mainLabs.has(test.entry) && !(await this.#hasOtherCode())) throw error;
  }

  /** The errors of the labs that have not built so far. */
  get errors(): ReadonlyMap<LabEntry, LabsError> {
    return this.#errors;
  }

  hasError({ test }: { test: LabTest }): boolean {
    return this.#errors.has(test.entry);
  }

  /** The result of a run whose lab has an error. */
  async unbuiltResult(plannedRun: PlannedRun): Promise<FinishedRun> {
    const lab = plannedRun.test.entry;
    const original = this.#plan.tests.find(({ test }) => test.lab === lab);
    const error = await provePortError(
      known(this.#errors.get(lab), 'error of a lab that is not built'),
      async () => original !== undefined && (await this.codeFor(original)) !== undefined,
      'our tests give the points; `--course handout` runs only the course’s tests',
    );
    const run = judgeUnbuilt(unbuiltRun(error.message, error), error);
    if (run.failure !== null && error.places.length > 0) {
      const { buildCauseOf } = await import('../failures/root-cause/root-cause-of.ts');
      const { SourceFiles } = await import('../failures/own-code/source-files.ts');
      const files = new SourceFiles(codeFolderOf(this.#plan.workspace), this.snapshot.texts);
      run.failure = { ...run.failure, rootCause: buildCauseOf(error.places, files) };
    }
    return {
      plannedRun,
      run: judgeOriginalRun(plannedRun.test, run),
    };
  }

  /** The results of the main runs, if each of their labs has an error. */
  async resultsIfNoneBuilds(): Promise<FinishedRun[] | undefined> {
    if (!this.mainRuns.every((each) => this.hasError(each))) return undefined;
    return Promise.all(this.mainRuns.map((each) => this.unbuiltResult(each)));
  }

  /** Waits for all builds that have begun, and returns the files that went into them. */
  async inputs(): Promise<string[]> {
    await Promise.allSettled(this.#builds.values());
    return [...this.#inputs];
  }

  /** A line that says so if the code has changed since the round began. */
  changeNote(): string[] {
    // A report or a log may be written into the folder meanwhile.
    const [first] = this.snapshot.changes().filter((path) => CODE.test(path) || this.#inputs.has(path));
    return first === undefined
      ? []
      : [`${shownLine(shownPath(first))} has changed meanwhile. These results are for the code before that change.`];
  }

  #buildOf(key: LabEntry | 'main'): Promise<LoadedSubmission | undefined> {
    const build = this.#builds.get(key) ?? (key === 'main' ? this.#loadMain() : this.#loadLabs([key]));
    this.#builds.set(key, build);
    return build;
  }

  /** Tells whether any of the handout's tests beside the main runs builds. */
  async #hasOtherCode(): Promise<boolean> {
    for (const other of this.#plan.tests.filter(({ test }) => !this.#mainLabs.has(test.entry)))
      if (await this.codeFor(other)) return true;
    return false;
  }

  /** @throws LabsError if nothing in the plan builds, so that there is nothing to report but this error. */
  async #loadMain(): Promise<LoadedSubmission | undefined> {
    const labs = [...this.#mainLabs];
    const code = await (labs.length === 1 ? this.#buildOf(known(labs[0], 'lab')) : this.#loadLabs(labs));
    if (code !== undefined) return code;
    if (await this.#hasOtherCode()) return undefined;
    throw labs.map((lab) => this.#errors.get(lab))[0];
  }

  /** Builds those of the labs that can be built, and notes the errors of the others. */
  async #loadLabs(labs: readonly LabEntry[]): Promise<LoadedSubmission | undefined> {
    try {
      return await this.#load(labs);
    } catch (error) {
      if (!concernsOneLab(error)) throw error;
      for (const lab of labs) {
        if (labs.length === 1) this.#errors.set(lab, error);
        else await this.#buildOf(lab);
      }
      const built = labs.filter((lab) => !this.#errors.has(lab));
      return built.length === 0 ? undefined : this.#load(built);
    }
  }

  async #load(labs: readonly LabEntry[]): Promise<LoadedSubmission> {
    const { workspace, settings } = this.#plan;
    const runs = runsOf(this.#plan).filter(({ test }) => labs.includes(test.entry));
    const isOriginal = runs.some(({ test }) => test.original !== undefined);
    const code = await timedWork({ kind: 'build', isOriginal }, () =>
      loadCode(runs, this.options, workspace, this.#sandbox),
    );
    for (const path of code.inputs) this.#inputs.add(path);
    return settings.command !== 'ci' && showsOneRun(settings) ? code.withOwnVariables() : code;
  }
}
