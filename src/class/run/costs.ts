import { known } from '../../base/assert.ts';
import { groupBy } from '../../base/group-by.ts';
import type { UnitRecord } from '../record/journal-record.ts';
import type { Unit } from '../record/units.ts';

/** What is known about the rest of a class run. */
export interface Outlook {
  /** The work that is left, as a multiple of the work since this start; undefined before there is any. */
  workLeft: number | undefined;
  /** Number of submissions that wait for the others, because they are expensive. */
  postponed: number;
}

interface Account {
  units: number;
  /** Number of units that have yet to run. */
  open: number;
  runs: number;
  spentMs: number;
  hasPassed: boolean;
}

/** Every submission may take this long before it has to wait for the others. */
const BUDGET_MS_MIN = 30_000;
/** A budget is so many times what a usual submission takes. */
const BUDGET_PER_USUAL = 3;
const BUDGET_GROWTH = 4;

/** The time that each submission's runs have taken, by its digest. It decides only their order, and never a mark. */
export class Costs {
  readonly #accounts = new Map<string, Account>();
  readonly #postponed = new Set<string>();
  #spentMs = 0;
  #earlierMs = 0;
  #factor = 1;

  constructor(units: readonly Unit[], open: readonly Unit[], earlier: readonly UnitRecord[]) {
    for (const [code, { length }] of groupBy(units, ({ submissionDigest }) => submissionDigest))
      this.#accounts.set(code, { units: length, open: 0, runs: 0, spentMs: 0, hasPassed: false });
    for (const { submissionDigest } of open) this.#accountOf(submissionDigest).open++;
    for (const record of earlier) if (this.#accounts.has(record.submissionDigest)) this.add(record);
    this.#earlierMs = this.#spentMs;
  }

  add({ submissionDigest, durationMs, run, isPlain }: UnitRecord): void {
    if (isPlain) return;
    const account = this.#accountOf(submissionDigest);
    account.runs++;
    account.spentMs += durationMs;
    account.hasPassed ||= run.status === 'passed';
    this.#spentMs += durationMs;
  }

  /** Notes that so many units of a submission need no further run. */
  settle(code: string, units: number): void {
    this.#accountOf(code).open -= units;
  }

  /** Tells whether a submission may begin another run. One that has used up its budget waits for {@link raiseBudgets}. */
  admits(code: string): boolean {
    if (this.#postponed.has(code)) return false;
    const account = this.#accountOf(code);
    const spentMs = account.spentMs / this.#factor;
    if (spentMs <= BUDGET_MS_MIN || spentMs <= BUDGET_PER_USUAL * account.units * this.#usualRunMs(account))
      return true;
    if (![...this.#accounts.values()].some((other) => other !== account && other.open > 0)) return true;
    this.#postponed.add(code);
    return false;
  }

  /** Lets the waiting submissions go on, so that the cheaper ones among them end first. Returns false if none waits. */
  raiseBudgets(): boolean {
    const hasPostponed = this.#postponed.size > 0;
    this.#postponed.clear();
    this.#factor *= BUDGET_GROWTH;
    return hasPostponed;
  }

  outlook(): Outlook {
    const accounts = [...this.#accounts.values()];
    const begun = accounts.filter(({ runs }) => runs > 0);
    const usualMs = begun.reduce((sum, account) => sum + runMsOf(account), 0) / begun.length;
    const leftMs = accounts.reduce((sum, each) => sum + each.open * (each.runs > 0 ? runMsOf(each) : usualMs), 0);
    const sinceMs = this.#spentMs - this.#earlierMs;
    return { workLeft: sinceMs > 0 ? leftMs / sinceMs : undefined, postponed: this.#postponed.size };
  }

  /** The median among the other submissions. Code that passes nothing may end at once, so it sets no standard. */
  #usualRunMs(own: Account): number {
    const others = [...this.#accounts.values()].filter((each) => each !== own && each.hasPassed);
    return others.map(runMsOf).sort((a, b) => a - b)[(others.length - 1) >> 1] ?? 0;
  }

  #accountOf(code: string): Account {
    return known(this.#accounts.get(code), `submission ${code} in this run`);
  }
}

function runMsOf({ spentMs, runs }: Account): number {
  return spentMs / runs;
}
