import { USUAL_BUDGET_MS } from '../../../runner/verdict/plain-runs.ts';
import type { Companions } from '../../../testkit/lab-test/original.ts';

/** The tests after the end of the budget share this time, so that a quick one can still pass after a deadlock. */
const GRACE_MS = { all: 20_000, eachMin: 1_000, eachMax: 5_000 } as const;
/** A test that is stopped at its limit may have run this much less. */
const STOP_ERROR_MS = 500;

/** The real time of a package's tests. Each graded test gets the whole budget, until one uses it up. Ungraded tests share half as much. */
export class PackageBudget {
  readonly #graceMs: number;
  readonly #endsAtMs: number;
  #gradedMs: number;
  #leftForUngradedMs: number;

  constructor({ names, budgetMs, endsAtMs = Number.POSITIVE_INFINITY }: Companions) {
    this.#graceMs = Math.round(Math.min(GRACE_MS.eachMax, Math.max(GRACE_MS.eachMin, GRACE_MS.all / names.length)));
    this.#endsAtMs = endsAtMs;
    this.#gradedMs = budgetMs ?? Number.POSITIVE_INFINITY;
    this.#leftForUngradedMs = (budgetMs ?? USUAL_BUDGET_MS) / 2;
  }

  get allowsUngraded(): boolean {
    return this.limitMs(false) > this.#graceMs;
  }

  /** True if no further process may start. */
  get isOver(): boolean {
    return Date.now() >= this.#endsAtMs;
  }

  /** The time that the next test may take. */
  limitMs(isGraded: boolean): number {
    if (this.isOver) return 1;
    const ownMs = isGraded ? this.#gradedMs : Math.min(this.#gradedMs, this.#leftForUngradedMs);
    return Math.min(Math.max(this.#graceMs, ownMs), this.#endsAtMs - Date.now() + GRACE_MS.eachMin);
  }

  /** Counts the time of a test that has not passed. */
  spend(ms: number, isGraded: boolean): void {
    if (!isGraded) this.#leftForUngradedMs -= Math.round(ms);
    else if (ms > this.#gradedMs - STOP_ERROR_MS) this.#gradedMs = 0;
  }
}
