import { known } from '../../base/assert.ts';
import type { LabsError } from '../../base/errors.ts';
import { groupsOf } from '../../base/group-by.ts';
import { judgeBesidePorts } from '../../execution/judge-run.ts';
import type { PlannedRun } from '../../execution/plan.ts';
import type { FinishedRun } from '../../execution/run-result.ts';
import { concernsOneLab, unbuiltRun, unbuiltStatus } from '../../execution/submission-fault.ts';
import type { TestOptions } from '../../plan/options.ts';
import { codeFolderOf, type Workspace } from '../../plan/workspace.ts';
import { loadCode } from '../../round/load-code.ts';
import type { Sandbox } from '../../sandbox/sandbox.ts';
import type { LoadedSubmission } from '../../submission/loaded-submission.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';

interface Setting {
  options: TestOptions;
  workspace: Workspace;
  sandbox: Sandbox | undefined;
  /** True to build each lab by itself, and to let no error of the code end the command. */
  isForCi: boolean;
}

/** The builds of one command, each made when a run first needs it. A lab that does not build leaves the others intact. */
export class Builds {
  readonly #plan: readonly PlannedRun[];
  readonly #setting: Setting;
  readonly #builds = new Map<LabEntry | 'ours', Promise<LoadedSubmission>>();
  readonly #errors = new Map<LabEntry, LabsError>();

  constructor(plan: readonly PlannedRun[], setting: Setting) {
    this.#plan = plan;
    this.#setting = setting;
  }

  /** Undefined if the run's lab does not build. @throws LabsError for an error that ends the command. */
  async codeFor(plannedRun: PlannedRun): Promise<LoadedSubmission | undefined> {
    const key = this.#keyOf(plannedRun);
    const build = this.#builds.get(key) ?? this.#loadLabs(this.#plan.filter((each) => this.#keyOf(each) === key));
    this.#builds.set(key, build);
    const code = await build.catch((error: unknown) => this.noteError(plannedRun, error));
    return this.hasError(plannedRun) ? undefined : code;
  }

  /** Notes that a lab cannot be built or loaded. @throws the error if it ends the command. */
  noteError(plannedRun: PlannedRun, error: unknown): undefined {
    if (!concernsOneLab(error)) throw error;
    if (!this.hasError(plannedRun)) this.#errors.set(plannedRun.test.entry, error);
    if (this.#keyOf(plannedRun) === 'ours') throw error;
  }

  hasError({ test }: PlannedRun): boolean {
    return this.#errors.has(test.entry);
  }

  /** The result of a run whose lab has an error. */
  async unbuiltResult(plannedRun: PlannedRun): Promise<FinishedRun> {
    const error = known(this.#errors.get(plannedRun.test.entry), 'error of a lab that is not built');
    const run = { ...unbuiltRun(error.message, error), status: unbuiltStatus(error) };
    if (run.failure !== null && error.places.length > 0) {
      const { buildCauseOf } = await import('../../failures/explain/root-cause-of.ts');
      const { SourceFiles } = await import('../../failures/own-code/source-files.ts');
      const files = new SourceFiles(codeFolderOf(this.#setting.workspace));
      run.failure = { ...run.failure, rootCause: buildCauseOf(error.places, files) };
    }
    return { plannedRun, run: judgeBesidePorts(plannedRun, run) };
  }

  /** Waits for all builds that have begun, and returns the files that went into them. */
  async inputs(): Promise<string[]> {
    const builds = await Promise.allSettled(this.#builds.values());
    return builds.flatMap((build) => (build.status === 'fulfilled' ? build.value.inputs : []));
  }

  #keyOf({ test, isBesidePorts }: PlannedRun): LabEntry | 'ours' {
    return isBesidePorts || this.#setting.isForCi ? test.entry : 'ours';
  }

  /** @throws LabsError when none of these labs builds. */
  async #loadLabs(plannedRuns: readonly PlannedRun[]): Promise<LoadedSubmission> {
    try {
      return await this.#load(plannedRuns);
    } catch (error) {
      const labs = groupsOf(plannedRuns, ({ test }) => test.entry);
      if (!concernsOneLab(error) || labs.length === 1) throw error;
      for (const runs of labs) {
        await this.#load(runs).catch((fault: unknown) => {
          if (!concernsOneLab(fault)) throw fault;
          this.#errors.set(runs[0].test.entry, fault);
        });
      }
      const built = plannedRuns.filter((each) => !this.hasError(each));
      if (built.length === 0) throw error;
      return this.#load(built);
    }
  }

  async #load(plannedRuns: readonly PlannedRun[]): Promise<LoadedSubmission> {
    const { options, workspace, sandbox, isForCi } = this.#setting;
    const code = await loadCode(plannedRuns, options, workspace, sandbox);
    return !isForCi && (options.verbose || options.inspect !== undefined) ? code.withOwnVariables() : code;
  }
}
