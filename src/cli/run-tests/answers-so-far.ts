import chalk from 'chalk';
import { uniqueBy } from '../../base/group-by.ts';
import { type FinishedRun, isFailure, isPending } from '../../execution/run-result.ts';
import type { Schedule } from '../../execution/schedule/schedule.ts';
import { causesOf } from '../../report/causes.ts';
import { makeDocument, type ReportDocument, type RunContext } from '../../report/document.ts';
import { textSoFar } from '../../report/formats/text.ts';
import { judge } from '../../report/judgement.ts';
import { MAX_TEXT_CHARS, presentable } from '../../report/presentable.ts';
import { explainOne, ownPlacesIn } from '../../round/explain-round.ts';
import type { TestRound } from '../../round/test-round.ts';
import { windowColumns } from '../window-columns.ts';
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
  #results: FinishedRun[] = [];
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

  note({ results, due, unsettled, isStopping }: Schedule): void {
    const all = [...results.values()];
    const endedCount = all.filter(({ work }) => work !== undefined).length;
    const failureCount = all.filter(({ run }) => isFailure(run)).length;
    const isFirstFailure = failureCount > 0 && this.#failureCount === 0;
    this.#failureCount = failureCount;
    this.#hasEnded = due.length === 0;
    // The count falls when the port of an overdue run is no longer needed.
    const hasGrown = endedCount < this.#endedCount || endedCount >= GROWTH_MIN * this.#endedCount;
    if (this.#hasEnded ? failureCount === 0 : !hasGrown && !isFirstFailure) return;
    this.#endedCount = endedCount;
    // The error of a build ends the command, or is in its report. One pending run of a test says as much as all of them.
    const built = all.filter(({ run }) => run.status !== 'build-error');
    this.#results = uniqueBy(built, (result) => (isPending(result.run) ? result.plannedRun.test : result));
    const document = this.#draw();
    if (failureCount > 0) this.#placing ??= this.#addPlaces();
    const first = this.explaining === undefined && !this.#hasEnded ? this.#firstError(document) : undefined;
    // In a moment, it is known whether an earlier test fails, too.
    if (first === undefined || (isStopping && unsettled.has(first.plannedRun))) return;
    // The report explains the failure again, and tells of an error.
    this.explaining = explainOne(this.#round, first)
      .catch(() => first)
      .then((explained) => {
        this.#explained = explained;
        this.#draw();
      });
    this.#draw();
  }

  /** A result with all that has been found out about it. */
  known(result: FinishedRun): FinishedRun {
    if (result.plannedRun === this.#explained?.plannedRun) return { ...result, run: this.#explained.run };
    return isFailure(result.run) ? (this.#withPlace?.(result) ?? result) : result;
  }

  async #addPlaces(): Promise<void> {
    this.#withPlace = await ownPlacesIn(this.#round);
    this.#draw();
  }

  /** A failure of the handout's test waits for its port, if that is going to run. */
  #firstError(document: ReportDocument): FinishedRun | undefined {
    const [cause] = causesOf(document);
    if (cause?.severity !== 'error') return undefined;
    const { id, seed, suite } = cause.run;
    if (suite === 'handout' && judge(document).tests.some((test) => test.id === id && test.isPending)) return undefined;
    return this.#results.find(
      ({ plannedRun, run }) => plannedRun.test.id === id && plannedRun.seed === seed && isFailure(run),
    );
  }

  #draw(): ReportDocument {
    const explained = this.#explained;
    const results = this.#results.map((result) => this.known(result));
    const document = presentable(makeDocument(results, this.#context), MAX_TEXT_CHARS);
    this.#show(
      textSoFar(document, chalk, {
        columns: windowColumns(process.stderr),
        rows: rowsSoFar(),
        explainedId: explained?.plannedRun.test.id,
      }),
      this.#hasEnded || (this.explaining !== undefined && explained === undefined),
    );
    return document;
  }
}
