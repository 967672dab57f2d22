import { groupBy } from '../../base/group-by.ts';
import { IdleWorkers } from '../../runner/execution/idle-workers.ts';
import type { ProcessIsolation } from '../../runner/execution/messages.ts';
import { type TaskGroup, WorkerPool } from '../../runner/execution/worker-pool.ts';
import { releaseCache } from '../../runner/submission/cache.ts';
import type { RunResult } from '../../runner/verdict/run-result.ts';
import { type GradeSpec, handoutIn, testOfSpec } from '../record/grade-spec.ts';
import type { Unit } from '../record/units.ts';
import { BuildBudget } from './build-budget.ts';
import { asResult, type Executor, type IsWanted, type OnResult, type PendingUnit } from './executor.ts';
import { installedGo, needsGoIn } from './go-release.ts';
import { LabCode } from './lab-code.ts';
import { UnitWorker } from './unit-worker.ts';

export interface LocalExecutorOptions {
  spec: GradeSpec;
  /** The folder with a submission's files, by the submission's digest. */
  folderOf: (submissionDigest: string) => string;
  /** Number of worker processes that run at the same time. */
  jobs: number;
  /** Undefined: nodes run in the worker processes themselves, which is for code that is trusted. */
  isolation: ProcessIsolation | undefined;
}

/** Runs units in worker processes of this machine. */
export class LocalExecutor implements Executor {
  readonly #options: LocalExecutorOptions;
  readonly #pool: WorkerPool;
  readonly #simulators: IdleWorkers;
  readonly #budget = new BuildBudget();
  /** The code of the last units. Their second runs and the referee's come next, and need no second build. */
  #codes = new Map<string, LabCode>();

  constructor(options: LocalExecutorOptions) {
    this.#options = options;
    this.#pool = new WorkerPool(options.jobs);
    this.#simulators = new IdleWorkers(options.jobs);
  }

  run(units: readonly PendingUnit[], onResult: OnResult, isWanted?: IsWanted): Promise<void> {
    const needsGo = needsGoIn(this.#options.spec, this.#options.folderOf);
    const goVersion = units.some(needsGo) ? installedGo() : undefined;
    const report = (unit: Unit, run: RunResult) =>
      onResult({ ...asResult(unit, run), ...(needsGo(unit) && { goVersion }) });
    return this.#pool.run(this.#byCode(units), report, isWanted);
  }

  /** Ends what runs: nothing more is reported. */
  close(): Promise<void> {
    this.#pool.close();
    this.#simulators.close();
    releaseCache();
    return Promise.resolve();
  }

  /** The units in groups that the same code runs, in the order of the units. */
  #byCode(units: readonly Unit[]): TaskGroup<Unit, RunResult>[] {
    const { spec, folderOf, isolation } = this.#options;
    const earlier = this.#codes;
    const entryOf = ({ testId }: Unit) => testOfSpec(spec, testId).entry;
    const codes = new Map<string, LabCode>();
    const byName = groupBy(units, (unit) => `${unit.submissionDigest} ${entryOf(unit).name}`);
    const groups = [...byName].map(([name, tasks]) => {
      const codeSpec = { ...spec, budget: this.#budget, staff: handoutIn(spec, folderOf) };
      const code =
        earlier.get(name)?.again() ?? new LabCode(folderOf(tasks[0].submissionDigest), entryOf(tasks[0]), codeSpec);
      codes.set(name, code);
      return { tasks, startWorker: () => new UnitWorker(code, spec.limits, isolation, this.#simulators) };
    });
    const isSameBatch = [...codes.keys()].every((name) => earlier.has(name));
    this.#codes = isSameBatch ? new Map([...earlier, ...codes]) : codes;
    return groups;
  }
}
