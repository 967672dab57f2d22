import { type Companions, type Original, USUAL_TIMEOUT_MS } from '../../testkit/lab-test/original.ts';
import type { RunResult } from '../run-result.ts';

/** The referee's budget for a package, unless the staff's solution has shown what the tests need. */
export const USUAL_BUDGET_MS = 120_000;

const TIMES_THE_SOLUTION = 3;
/** Leaves room for a busy machine. */
const BUDGET_MS_MIN = 20_000;
/** The tests after the end of the budget share this time, so that a quick one can still pass after a deadlock. */
const GRACE_MS = { all: 20_000, eachMin: 1_000, eachMax: 5_000 } as const;

/** The referee's budget for a package whose tests take the staff's solution this long, in whole seconds. */
export function budgetFor(solutionMs: number): number {
  return Math.max(BUDGET_MS_MIN, 1_000 * Math.ceil((TIMES_THE_SOLUTION * solutionMs) / 1_000));
}

/** Tells whether a run on the real clock was stopped before the test's own time limit, which only a package's budget does. */
export function isCutShort(
  { status, failure, virtualMs }: Pick<RunResult, 'status' | 'failure' | 'virtualMs'>,
  { timeoutS }: Pick<Original, 'timeoutS'> = {},
): boolean {
  const limitMs = timeoutS ? 1_000 * timeoutS : USUAL_TIMEOUT_MS;
  return status === 'timeout' && failure?.cause !== 'cpu-limit' && virtualMs < limitMs;
}

/** The real time that is left for a package's tests. A test that passes costs nothing, and ungraded tests get at most half. */
export class PackageBudget {
  readonly #graceMs: number;
  #leftMs: number;
  #leftForUngradedMs: number;

  constructor({ names, budgetMs }: Companions) {
    this.#graceMs = Math.round(Math.min(GRACE_MS.eachMax, Math.max(GRACE_MS.eachMin, GRACE_MS.all / names.length)));
    this.#leftMs = budgetMs ?? Number.POSITIVE_INFINITY;
    this.#leftForUngradedMs = (budgetMs ?? USUAL_BUDGET_MS) / 2;
  }

  get allowsUngraded(): boolean {
    return this.limitMs(false) > this.#graceMs;
  }

  /** The time that the next test may take. */
  limitMs(isGraded: boolean): number {
    return Math.max(this.#graceMs, isGraded ? this.#leftMs : Math.min(this.#leftMs, this.#leftForUngradedMs));
  }

  /** Counts the time of a test that has not passed. */
  spend(ms: number, isGraded: boolean): void {
    this.#leftMs -= Math.round(ms);
    if (!isGraded) this.#leftForUngradedMs -= Math.round(ms);
  }
}
