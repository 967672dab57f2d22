import { shownLine } from '../base/shown-text.ts';
import type { FinishedRun } from '../runner/verdict/run-result.ts';
import { makeDocument, type ReportDocument, type RunContext } from './document.ts';
import { outcomesOf } from './test-outcome.ts';

/**
 * A note for each test that has failed only in runs beyond the budget. Whether a worker gets that far depends on the number of
 * workers, so such a run changes no verdict.
 */
export function surplusNotes(surplus: readonly FinishedRun[], document: ReportDocument, context: RunContext): string[] {
  const failing = outcomesOf(document).flatMap(({ id, verdict }) => (verdict === 'failed' ? id : []));
  return outcomesOf(makeDocument(surplus, context)).flatMap(({ id, shown: { failure } }) =>
    failure === null || failing.includes(id)
      ? []
      : `${id} has failed in a run beyond the budget, which does not count here: ${shownLine(failure.message)}. To see it: \`${failure.replay}\``,
  );
}
