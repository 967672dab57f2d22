import type { FinishedRun } from '../../execution/run-result.ts';
import type { Explainer } from '../../failures/explain/explainer.ts';
import type { Cause } from '../../report/causes.ts';
import { onError, resultOf } from '../../round/explain-results.ts';
import type { TestRound } from '../../round/test-round.ts';
import { describeTwin, takesTwinsPlace, wantsTwin, withTwin } from '../explain/wasm-twin.ts';

/**
 * Gives the main error of a report the source lines of its twin in WebAssembly. That takes another build, so it is done only for a
 * native run whose wrong step is known, and has no place.
 */
export async function borrowLines(
  first: Cause,
  results: readonly FinishedRun[],
  round: TestRound,
): Promise<{ results: FinishedRun[]; note: string } | undefined> {
  const shown = resultOf(first, results);
  const failure = shown?.run.failure;
  const cause = failure?.rootCause;
  if (!shown || !failure || !cause || !takesTwinsPlace(cause)) return undefined;
  const subject = { ...shown, failure };
  if (!wantsTwin(subject)) return undefined;
  const code = await round.builds.codeFor(shown.plannedRun);
  const { workspace } = round.plan;
  const { options } = round.builds;
  const borrow = (explainer: Explainer) =>
    withTwin(
      { subject, setting: { explainer, options, workspace, lastEvent: undefined } },
      cause,
      async (twin, { token }) => {
        const { place, lines = [] } = (await twin.plainStory()).rootCause ?? {};
        if (lines.length === 0) return undefined;
        const run = { ...shown.run, failure: { ...failure, rootCause: { ...cause, ...(place && { place }), lines } } };
        return {
          results: results.map((result) => (result === shown ? { ...shown, run } : result)),
          note: `(the source lines are from ${describeTwin(subject, token)})`,
        };
      },
    );
  return code && round.withExplainer(code, borrow).catch(onError);
}
