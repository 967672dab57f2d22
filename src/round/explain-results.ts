import { uniqueBy } from '../base/group-by.ts';
import { shownLine } from '../base/shown-text.ts';
import { SourceFiles } from '../failures/own-code/source-files.ts';
import { addHarm } from '../failures/race-harm.ts';
import { addCauses, costOf, mayHaveExplanation } from '../failures/root-cause/add-causes.ts';
import type { Explainer } from '../failures/root-cause/explainer.ts';
import { rootCauseOf } from '../failures/root-cause/root-cause-of.ts';
import { isShrinkableShortRun, shrinkFind } from '../failures/shrink/shrink-find.ts';
import { type Cause, causesOf } from '../report/causes.ts';
import { makeDocument, type RunContext } from '../report/document.ts';
import { joinToken, tokenOf } from '../runner/execution/token.ts';
import type { Snapshot } from '../runner/submission/snapshot.ts';
import { type FinishedRun, isHeldOriginal } from '../runner/verdict/run-result.ts';
import { NO_DATA_RACE } from '../testkit/lab-test/data-races.ts';
import { isHidden } from '../testkit/lab-test/lab-test.ts';
import { signatureOf } from '../testkit/lab-test/signature.ts';
import { endOf } from '../testkit/lab-test/test-run.ts';

/** A refined run may turn out to have another cause, so that another run leads the report. At most this many are refined. */
const REFINED_MAX = 3;

/** Gives all failures and findings their causes, for a report that shows each of them in full. Each kind is bisected once. */
export async function explainAll(
  results: readonly FinishedRun[],
  explainer: Explainer,
  context: RunContext,
  shrinksFinds: boolean,
): Promise<FinishedRun[]> {
  const shown: FinishedRun[] = [];
  for (const result of results)
    shown.push(shrinksFinds && result.isFind ? await shrunk(result, explainer).catch(unlessAborted(result)) : result);
  // A run that was shrunk has been bisected with that.
  const held = shown.filter(
    (each, at) => each.run === results[at]?.run && hasHolds(each) && endOf(each.run) !== undefined,
  );
  // Students do not see the hold of a hidden test.
  const kindOf = ({ plannedRun, run }: FinishedRun) => `${isHidden(plannedRun.test)} ${signatureOf(endOf(run)!)}`;
  for (const first of uniqueBy(held, kindOf))
    shown[shown.indexOf(first)] = await bisected(first, explainer).catch(unlessAborted(first));
  const explained = await addCauses(shown, explainer, { onError });
  return context.course.hints === 'off'
    ? explained
    : addHarm(explained, explainer.runner).catch(unlessAborted(explained));
}

/**
 * Does what the default report needs: a heading for each cause, and the details of the first one. Only that run is shrunk, and
 * searched for its decisive hold. It is chosen from the finished report, so the order in which runs have ended does not matter.
 *
 * @param ran results that are neither shrunk nor blamed.
 * @param urgent is explained before all others, because the time may not suffice for more.
 */
export async function explainFirst(
  ran: readonly FinishedRun[],
  explainer: Explainer,
  context: RunContext,
  urgent?: { result: FinishedRun; onExplained(): void },
): Promise<FinishedRun[]> {
  const results = [...ran];
  const inFull = new Set<FinishedRun>();
  const refine = async (result: FinishedRun) => {
    const better = await refined(result, explainer).catch(unlessAborted(result));
    results[results.indexOf(result)] = better;
    inFull.add(better);
  };
  // An only failure will lead the report, so its larger run needs no explanation.
  const [only, other] = results.filter(({ run }) => run.failure !== null);
  if (only !== undefined && other === undefined && isShrinkableShortRun(only)) await refine(only);
  // A refined run takes the place of the urgent one.
  const shown = () => new Set(results.filter((each) => inFull.has(each) || each === urgent?.result));
  if (urgent !== undefined) {
    await addCauses([...shown()], explainer, { onError, inFull: shown() });
    urgent.onExplained();
  }
  let unrefined: FinishedRun[] | undefined;
  for (;;) {
    const explained = await addCauses(results, explainer, { onError, inFull: shown() });
    const [first] = causesOf(makeDocument(explained, context));
    if (first === undefined) return explained;
    // The time may run out after a run is shrunk, and before it is explained.
    if (unrefined && explainer.options.signal?.aborted && !first.failure.rootCause?.isExamined) return unrefined;
    unrefined = explained;
    const leading = resultOf(first, results);
    if (leading === undefined || inFull.has(leading) || inFull.size === REFINED_MAX) {
      const isRace = first.failure.property === NO_DATA_RACE;
      return isRace && context.course.hints !== 'off'
        ? addHarm(explained, explainer.runner).catch(unlessAborted(explained))
        : explained;
    }
    await refine(leading);
  }
}

/** A panic, a deadlock and a test that hangs have their lines in their stacks, so these need no further run. */
export function withOwnPlace(result: FinishedRun, folder: string, { texts }: Snapshot): FinishedRun {
  const { failure } = result.run;
  if (failure === null || failure.rootCause !== undefined || failure.kind === 'build') return result;
  const rootCause = rootCauseOf(failure, new SourceFiles(folder, texts));
  return { ...result, run: { ...result.run, failure: { ...failure, rootCause } } };
}

/** The result of the run that a cause shows. A search may have the token once more, among its skipped runs. */
export function resultOf({ run: shown }: Pick<Cause, 'run'>, results: readonly FinishedRun[]): FinishedRun | undefined {
  return results.find(({ plannedRun, run }) => run.status === shown.status && tokenOf(plannedRun) === joinToken(shown));
}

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

async function shrunk(result: FinishedRun, { runner }: Explainer): Promise<FinishedRun> {
  return { ...result, ...(await shrinkFind(result, runner)) };
}

async function refined(result: FinishedRun, explainer: Explainer): Promise<FinishedRun> {
  const smaller = result.isFind || isShrinkableShortRun(result) ? await shrinkFind(result, explainer.runner) : result;
  return smaller === result && hasHolds(result) ? bisected(result, explainer) : { ...result, ...smaller };
}

function hasHolds({ plannedRun, run }: FinishedRun): boolean {
  return run.holds !== undefined || isHeldOriginal(plannedRun);
}

/** The same run with its decisive hold, which takes many replays to find. */
async function bisected(result: FinishedRun, { runner }: Explainer): Promise<FinishedRun> {
  const { run } = await runner.grade(result.plannedRun);
  // The first run may have been made with an aspect, or have been stopped. An explanation must not change its verdict.
  const isSame = (['status', 'courseStatus', 'digest'] as const).every((name) => run[name] === result.run[name]);
  return isSame ? { ...result, run } : result;
}

/** When the time or memory for explanations is used up, the report shows what is known by then. */
export function unlessAborted<Known>(known: Known): (error: unknown) => Known {
  return (error) => {
    if (isAbort(error)) return known;
    throw error;
  };
}

function isAbort(error: unknown): boolean {
  return error instanceof DOMException && error.name === 'AbortError';
}

export function onError(error: unknown): undefined {
  if (isAbort(error)) return;
  console.error(`note: a failure has no explanation, because of an error in labs: ${shownLine(String(error))}`);
}
