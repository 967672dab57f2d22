import { addHarm } from '../failures/race-harm.ts';
import { addCauses, costOf, mayHaveExplanation } from '../failures/root-cause/add-causes.ts';
import type { Explainer } from '../failures/root-cause/explainer.ts';
import { isShrinkableShortRun, shrinkFind } from '../failures/shrink/shrink-find.ts';
import { causesOf } from '../report/causes.ts';
import { makeDocument, type RunContext } from '../report/document.ts';
import type { FinishedRun } from '../runner/verdict/run-result.ts';
import { NO_DATA_RACE } from '../testkit/lab-test/data-races.ts';
import { bisected, hasHolds, onError, resultOf, unlessAborted } from './explain-results.ts';

/** A refined run may turn out to have another cause, so that another run leads the report. At most this many are refined. */
const REFINED_MAX = 3;

/** Of the runs with the error that a report would begin with, the one that needs the shortest record. */
export function shortestOfFirstError(results: readonly FinishedRun[], context: RunContext): FinishedRun | undefined {
  const [first] = causesOf(makeDocument(results, context));
  if (first?.severity !== 'error') return undefined;
  // The run that stands for a search may have another error.
  const others = first.outcomes.flatMap(({ id, shown }) => (id.endsWith('/search') ? [] : shown));
  const candidates = [first.run, ...others].flatMap((run) => {
    const result = resultOf({ run }, results);
    return result?.run.failure ? { result, failed: { ...result, failure: result.run.failure } } : [];
  });
  return candidates
    .filter(({ failed }) => mayHaveExplanation(failed))
    .sort((a, b) => costOf(a.failed) - costOf(b.failed))[0]?.result;
}

/**
 * Does what the default report needs: a heading for each cause, and the details of the first one. Only that run is _refined_: shrunk,
 * and searched for its decisive hold. It is chosen from the finished report, so the order in which runs have ended does not matter.
 */
export class BriefExplanation {
  readonly #results: FinishedRun[];
  readonly #explainer: Explainer;
  readonly #context: RunContext;
  readonly #refined = new Set<FinishedRun>();
  #ahead: FinishedRun | undefined;

  /** @param ran results that are neither shrunk nor blamed. */
  constructor(ran: readonly FinishedRun[], explainer: Explainer, context: RunContext) {
    this.#results = [...ran];
    this.#explainer = explainer;
    this.#context = context;
  }

  /** Explains one of the runs before all others, because the time may not suffice for more. */
  async explainAhead(result: FinishedRun): Promise<void> {
    await this.#refineOnlyFailure();
    this.#ahead = result;
    const inFull = this.#inFull();
    await addCauses([...inFull], this.#explainer, { onError, inFull });
  }

  /** @returns the results in their order, with the causes that are known when the work or the time ends. */
  async finish(): Promise<FinishedRun[]> {
    const { runner, options } = this.#explainer;
    await this.#refineOnlyFailure();
    let previous: FinishedRun[] | undefined;
    for (;;) {
      const explained = await addCauses(this.#results, this.#explainer, { onError, inFull: this.#inFull() });
      const [first] = causesOf(makeDocument(explained, this.#context));
      if (first === undefined) return explained;
      // The time may run out after a run is shrunk, and before it is explained.
      if (previous && options.signal?.aborted && !first.failure.rootCause?.isExamined) return previous;
      previous = explained;
      const leading = resultOf(first, this.#results);
      if (leading === undefined || this.#refined.has(leading) || this.#refined.size === REFINED_MAX) {
        const wantsHarm = first.failure.property === NO_DATA_RACE && this.#context.course.hints !== 'off';
        return wantsHarm ? addHarm(explained, runner).catch(unlessAborted(explained)) : explained;
      }
      await this.#refine(leading);
    }
  }

  /** A refined run takes the place of the one that was explained ahead. */
  #inFull(): Set<FinishedRun> {
    return new Set(this.#results.filter((each) => this.#refined.has(each) || each === this.#ahead));
  }

  /** An only failure will lead the report, so its larger run needs no explanation. */
  async #refineOnlyFailure(): Promise<void> {
    const [only, other] = this.#results.filter(({ run }) => run.failure !== null);
    if (only && !other && !this.#refined.has(only) && isShrinkableShortRun(only)) await this.#refine(only);
  }

  async #refine(result: FinishedRun): Promise<void> {
    const better = await refined(result, this.#explainer).catch(unlessAborted(result));
    this.#results[this.#results.indexOf(result)] = better;
    this.#refined.add(better);
  }
}

async function refined(result: FinishedRun, explainer: Explainer): Promise<FinishedRun> {
  const smaller = result.isFind || isShrinkableShortRun(result) ? await shrinkFind(result, explainer.runner) : result;
  return smaller === result && hasHolds(result) ? bisected(result, explainer) : { ...result, ...smaller };
}
