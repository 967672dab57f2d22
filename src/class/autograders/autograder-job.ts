import { EXIT } from '../../base/errors.ts';
import { groupsOf } from '../../base/group-by.ts';
import { printNotes } from '../../base/print-notes.ts';
import { killEach, treeOf } from '../../base/sandbox/process-tree.ts';
import type { ReportDocument } from '../../report/document.ts';
import type { Plan } from '../../round/plan/plan.ts';
import { failsTest, isSimulated } from '../../runner/verdict/referee.ts';
import { type FinishedRun, isPending, skippedResult } from '../../runner/verdict/run-result.ts';

/** A pause between two writings is this many times as long as the first of them took. */
const PAUSE_PER_WRITING = 10;
/** A package on the real clock and the explanations end this long before their job, which leaves time for the report. */
const REPORT_MS = 10_000;
/** The time for all explanations of a job. */
const EXPLAINING_S = 600;

/** Counts from the start of the process. */
function workEndsAtMs(stopAfterS: number): number {
  return 1_000 * stopAfterS - Math.min(REPORT_MS, 250 * stopAfterS);
}

/** Starts the clock for a job's explanations, which tells the whole seconds that are left. */
export function explainingClock(stopAfterS = Number.POSITIVE_INFINITY): () => number {
  const endMs = Math.min(performance.now() + 1_000 * EXPLAINING_S, workEndsAtMs(stopAfterS));
  return () => Math.max(0, Math.round((endMs - performance.now()) / 1_000));
}

/**
 * The plan of an autograder, which counts as `labs grade` does: a test runs once on the real clock.
 *
 * @param stopAfterS a package's results come at its end, so it ends earlier, and a test that hangs gets only half of this time.
 */
export function gradingPlan(plan: Plan, stopAfterS: number | undefined): Plan {
  const limits = stopAfterS && {
    budgetMs: (1_000 * stopAfterS) / 2,
    endsAtMs: Math.round(performance.timeOrigin + workEndsAtMs(stopAfterS)),
  };
  const tests = plan.tests.map((planned) => {
    const [first] = planned.runs;
    if (first?.together === undefined) return planned;
    const together = { ...first.together, ...limits };
    return { ...planned, runs: [{ ...first, together }] };
  });
  return { ...plan, tests };
}

/** The results before the referee has spoken. A test counts as not run while its points may still change. */
export function decidedSoFar(results: readonly FinishedRun[]): FinishedRun[] {
  const isOpen = ({ plannedRun: { test }, run }: FinishedRun) =>
    isPending(run) || (test.original !== undefined && isSimulated(test.original) && failsTest(run));
  return groupsOf(results, ({ plannedRun }) => plannedRun.test).flatMap((own) =>
    own.some(isOpen) ? own.map(({ plannedRun }) => skippedResult(plannedRun, 'interrupted')) : own,
  );
}

/** Keeps the report files of a job current, and ends the process when its time is up. */
export class CurrentReports {
  readonly #write: (document: ReportDocument) => void;
  readonly #deadline: NodeJS.Timeout;
  /** Makes the document that has not been written yet. */
  #news: (() => ReportDocument) | undefined;
  #pause: NodeJS.Timeout | undefined;
  /** Present once the files have all verdicts. */
  #exitCode: number | undefined;

  /** @param stopAfterS counts from the start of the process. */
  constructor(stopAfterS: number, write: (document: ReportDocument) => void) {
    this.#write = write;
    this.#deadline = setTimeout(() => this.#stop(stopAfterS), Math.max(0, 1_000 * (stopAfterS - process.uptime())));
  }

  update(makeDocument: () => ReportDocument): void {
    this.#news = makeDocument;
    if (this.#pause === undefined) this.#flush();
  }

  /** From now on, the end of the time costs only the explanations. */
  settle(exitCode: number): void {
    this.#exitCode = exitCode;
    this.#news = undefined;
  }

  close(): void {
    clearTimeout(this.#deadline);
    clearTimeout(this.#pause);
  }

  #flush(): void {
    this.#pause = undefined;
    if (this.#news === undefined) return;
    const startMs = performance.now();
    const document = this.#news();
    const { passed, failed } = document.summary;
    // A platform could take a report without any result for a score of 0.
    if (passed + failed === 0) return;
    this.#write(document);
    this.#news = undefined;
    this.#pause = setTimeout(() => this.#flush(), PAUSE_PER_WRITING * (performance.now() - startMs));
  }

  /** A build or a hostile test cannot be relied on to end when it is asked to. */
  #stop(afterS: number): never {
    if (this.#news !== undefined) this.#write(this.#news());
    const loss = this.#exitCode === undefined ? 'show the remaining tests as not run' : 'have no explanations';
    printNotes('warning', [`stopped after ${afterS} s: the reports ${loss}`]);
    killEach(treeOf(process.pid).slice(1));
    process.exit(this.#exitCode ?? EXIT.inconclusive);
  }
}
