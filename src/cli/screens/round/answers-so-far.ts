import chalk from 'chalk';
import { uniqueBy } from '../../../base/group-by.ts';
import { windowColumns } from '../../../base/window-columns.ts';
import { causesOf } from '../../../report/causes.ts';
import { makeDocument, type ReportDocument, type RunContext } from '../../../report/document.ts';
import { textSoFar } from '../../../report/formats/text.ts';
import { MAX_TEXT_CHARS, presentable } from '../../../report/presentable.ts';
import { explainOne, ownPlacesIn } from '../../../round/explain-round.ts';
import type { TestRound } from '../../../round/test-round.ts';
import type { Schedule } from '../../../runner/execution/schedule/schedule.ts';
import { tokenOf } from '../../../runner/execution/token.ts';
import { type FinishedRun, isFailure, isPending, type PlannedRun } from '../../../runner/verdict/run-result.ts';
import { rowsSoFar, type ShowSoFar } from './progress.ts';

/** With thousands of seeds, the screen is drawn again only when the number of results has grown by this factor. */
const GROWTH_MIN = 1.02;

/** Keeps the verdicts and the first error on a terminal while tests run. The final report does not depend on it. */
export class AnswersSoFar {
  /** Settles when the first error is on the screen. Undefined until there is one to explain. */
  explaining: Promise<void> | undefined;
  readonly #round: TestRound;
  readonly #context: RunContext;
  readonly #show: ShowSoFar;
  /** The failures that only the final report explains. */
  readonly #tooLong = new Set<PlannedRun>();
  #schedule: Schedule | undefined;
  #results: FinishedRun[] = [];
  /** The first failure, if it was known before the course's verdict on its run. */
  #early: FinishedRun | undefined;
  #endedCount = 0;
  #explained: FinishedRun | undefined;
  #withPlace: ((result: FinishedRun) => FinishedRun) | undefined;
  #placing: Promise<void> | undefined;
  #failureCount = 0;
  #hasEnded = false;

  constructor(round: TestRound, context: RunContext, show: ShowSoFar) {
    this.#round = round;
    this.#context = context;
    this.#show = show;
  }

  note(schedule: Schedule): void {
    this.#schedule = schedule;
    const { results, due, unsettled, isStopping } = schedule;
    const all = [...results.values()];
    const endedCount = all.filter(({ work }) => work !== undefined).length;
    const failureCount = all.filter((result) => isFailure(this.#orEarly(result).run)).length;
    const isFirstFailure = failureCount > 0 && this.#failureCount === 0;
    this.#failureCount = failureCount;
    this.#hasEnded = due.length === 0;
    // The count falls when a failure makes later runs needless.
    const hasGrown = endedCount < this.#endedCount || endedCount >= GROWTH_MIN * this.#endedCount;
    if (this.#hasEnded ? failureCount === 0 : !hasGrown && !isFirstFailure) return;
    this.#endedCount = endedCount;
    // The error of a build ends the command, or is in its report. One pending run of a test says as much as all of them.
    const built = all.filter(({ run }) => run.status !== 'build-error');
    this.#results = uniqueBy(built, (result) =>
      isPending(this.#orEarly(result).run) ? result.plannedRun.test : result,
    );
    const document = this.#draw();
    if (failureCount > 0) this.#placing ??= this.#addPlaces();
    const first = this.explaining === undefined && !this.#hasEnded ? this.#firstError(document) : undefined;
    if (first === undefined || this.#tooLong.has(first.plannedRun)) return;
    // In a moment, it is known whether an earlier test fails, too.
    if (isStopping && unsettled.has(first.plannedRun)) return;
    // While other runs go on, one of them may become the first error instead.
    const hasSpareCore = this.#round.running.count === 1 && this.#round.plan.settings.jobs > 1;
    if (first.work === undefined && !hasSpareCore) return;
    // The report explains the failure again, and tells of an error.
    this.explaining = explainOne(this.#round, first)
      .catch(() => first)
      .then((explained) => {
        this.#explained = explained;
        if (explained === undefined) {
          this.#tooLong.add(first.plannedRun);
          this.explaining = undefined;
        }
        this.#draw();
      });
    this.#draw();
  }

  /** Shows a failure at once, because the course's verdict on a hang takes several times as long. */
  noteEarly(result: FinishedRun): void {
    if (this.#schedule === undefined || this.#failureCount > 0) return;
    this.#early = result;
    this.note(this.#schedule);
  }

  /** A result with all that has been found out about it. */
  known(given: FinishedRun): FinishedRun {
    const result = this.#orEarly(given);
    if (result.plannedRun !== this.#explained?.plannedRun)
      return isFailure(result.run) ? (this.#withPlace?.(result) ?? result) : result;
    const { courseStatus } = result.run;
    return { ...result, run: { ...result.run, ...this.#explained.run, ...(courseStatus && { courseStatus }) } };
  }

  #orEarly(result: FinishedRun): FinishedRun {
    const early = this.#early;
    if (early?.plannedRun.test !== result.plannedRun.test || !isPending(result.run)) return result;
    const isSameRun = tokenOf(early.plannedRun) === tokenOf(result.plannedRun);
    return isSameRun ? { ...result, run: { ...early.run, courseStatus: 'skipped' } } : result;
  }

  async #addPlaces(): Promise<void> {
    this.#withPlace = await ownPlacesIn(this.#round);
    this.#draw();
  }

  #firstError(document: ReportDocument): FinishedRun | undefined {
    const [cause] = causesOf(document);
    if (cause?.severity !== 'error') return undefined;
    const { id, seed } = cause.run;
    return this.#results
      .map((result) => this.#orEarly(result))
      .find(({ plannedRun, run }) => plannedRun.test.id === id && plannedRun.seed === seed && isFailure(run));
  }

  #draw(): ReportDocument {
    const explained = this.#explained;
    const documentOf = (results: FinishedRun[]) => presentable(makeDocument(results, this.#context), MAX_TEXT_CHARS);
    const document = documentOf(this.#results.map((result) => this.known(result)));
    const hasEarly = this.#results.some((result) => this.#orEarly(result) !== result);
    this.#show(
      textSoFar(document, chalk, {
        columns: windowColumns(process.stderr),
        rows: rowsSoFar(),
        explainedId: explained?.plannedRun.test.id,
        verdicts: hasEarly ? documentOf(this.#results) : document,
      }),
      this.#hasEnded || (this.explaining !== undefined && explained === undefined),
    );
    return document;
  }
}
