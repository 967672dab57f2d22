import { uniqueBy } from '../base/group-by.ts';
import { shownLine } from '../base/shown-text.ts';
import { SourceFiles } from '../failures/own-code/source-files.ts';
import { addHarm } from '../failures/race-harm.ts';
import { addCauses } from '../failures/root-cause/add-causes.ts';
import type { Explainer } from '../failures/root-cause/explainer.ts';
import { rootCauseOf } from '../failures/root-cause/root-cause-of.ts';
import { shrinkFind } from '../failures/shrink/shrink-find.ts';
import type { Cause } from '../report/causes.ts';
import type { RunContext } from '../report/document.ts';
import { joinToken, tokenOf } from '../runner/execution/token.ts';
import type { Snapshot } from '../runner/submission/snapshot.ts';
import { type FinishedRun, isHeldOriginal } from '../runner/verdict/run-result.ts';
import { isHidden } from '../testkit/lab-test/lab-test.ts';
import { signatureOf } from '../testkit/lab-test/signature.ts';
import { endOf } from '../testkit/lab-test/test-run.ts';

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

async function shrunk(result: FinishedRun, { runner }: Explainer): Promise<FinishedRun> {
  return { ...result, ...(await shrinkFind(result, runner)) };
}

export function hasHolds({ plannedRun, run }: FinishedRun): boolean {
  return run.holds !== undefined || isHeldOriginal(plannedRun);
}

/** The same run with its decisive hold, which takes many replays to find. */
export async function bisected(result: FinishedRun, { runner }: Explainer): Promise<FinishedRun> {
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
