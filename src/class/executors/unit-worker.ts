import { LabsError } from '../../base/errors.ts';
import { machineTrouble } from '../../base/machine-trouble.ts';
import type { CellRun } from '../../execution/cell-run.ts';
import { CellRunner } from '../../execution/cell-runner.ts';
import { atFault } from '../../execution/machine-fault.ts';
import type { ProcessIsolation } from '../../execution/messages.ts';
import { unbuiltRun, unbuiltStatus } from '../../execution/submission-fault.ts';
import { withHint } from '../../failures/explain/add-causes.ts';
import { STEPS_END } from '../../labs/lab-test/failure.ts';
import { cellOfSpec, type GradeSpec } from '../record/grade-spec.ts';
import type { Unit } from '../record/units.ts';
import type { LabCode } from './lab-code.ts';

/** A longer run is not repeated for its hint: a class has many. */
const HINTED_EVENTS_MAX = 5_000;

/** A worker process for the units of one code. Everything that can go wrong ends up in a unit's verdict. */
export class UnitWorker {
  readonly #code: LabCode;
  readonly #limits: GradeSpec['limits'];
  readonly #isolation: ProcessIsolation | undefined;
  #runner: CellRunner | undefined;
  #isClosed = false;

  constructor(code: LabCode, limits: GradeSpec['limits'], isolation: ProcessIsolation | undefined) {
    this.#code = code;
    this.#limits = limits;
    this.#isolation = isolation;
  }

  async run({ testId, seed }: Unit): Promise<CellRun> {
    const code = this.#code;
    if (code.failure !== undefined) return code.failure;
    try {
      this.#runner ??= await this.#start();
      const cell = cellOfSpec(code.spec, { testId, seed });
      let { run } = await this.#runner.grade(cell);
      // The race detector takes time and memory, and its findings must not cost points.
      if (cell.seeksRaces && isAtLimitOfMachine(run))
        ({ run } = await this.#runner.grade({ ...cell, seeksRaces: false }));
      return run.events <= HINTED_EVENTS_MAX ? await withHint({ cell, run }, this.#runner) : run;
    } catch (error) {
      code.failure = verdictOnLoading(error, code);
      return code.failure;
    }
  }

  /** Final, also for a submission that is still being built. */
  close(): void {
    this.#isClosed = true;
    this.#runner?.close();
  }

  async #start(): Promise<CellRunner> {
    const submission = await this.#code.load(this.#isolation?.jail);
    const limits = this.#limits;
    const runner = new CellRunner({ submission, limits, consoleFd: undefined, isolation: this.#isolation });
    if (this.#isClosed) runner.close();
    return runner;
  }
}

function isAtLimitOfMachine({ status, failure }: CellRun): boolean {
  return status === 'oom' || failure?.cause === 'cpu-limit' || failure?.property === STEPS_END;
}

/** Code that cannot be loaded has failed every test; that we could not load it costs no points. */
function verdictOnLoading(thrown: unknown, code: LabCode): CellRun {
  const error = machineTrouble(thrown) ?? thrown;
  if (error instanceof LabsError) {
    const reason = code.withoutPlace(error.message);
    const status = unbuiltStatus(error);
    return { ...unbuiltRun(status === 'build-error' ? reason : reason.replace(/:?$/m, `: ${error.hint}`)), status };
  }
  const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return atFault(unbuiltRun(message), 'the harness could not load the submission');
}
