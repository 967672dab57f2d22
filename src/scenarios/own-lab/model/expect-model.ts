import { type Evidence, evidence, PropertyViolated, type Sighting } from '../../../testkit/lab-test/failure.ts';
import { Inconclusive } from '../../../testkit/lab-test/inconclusive.ts';
import { anomalyIn } from '../../../testkit/lab-test/observations/anomalies.ts';
import { differenceOfLong, type NamedCall } from '../../../testkit/lab-test/observations/calls.ts';
import { cut } from '../../../testkit/lab-test/observations/queries.ts';
import type { DeclaredLab } from '../../../testkit/lab-test/user-scenario.ts';
import { ruleOf } from '../record.ts';
import type { Call, HistoryChecker } from './history-checker.ts';
import { miscountedItem } from './miscounted-item.ts';

/** People do not read more operations or results than this. */
export const SHOWN_MAX = 5;

/**
 * @param calls the metadata of each one that has returned is the {@link Sighting} of its answer.
 * @throws PropertyViolated when a history is not linearizable under a lab's model, and Inconclusive when the checker cannot tell.
 */
export function expectModel(
  calls: readonly Call[],
  lab: DeclaredLab,
  checker: HistoryChecker,
  likelyOrder?: readonly number[],
): void {
  const outcome = checker.check(calls, likelyOrder);
  if (outcome === 'ok') return;
  const rule = ruleOf(lab, 'linearizability');
  if (outcome === 'unknown') {
    throw new Inconclusive(rule, { kind: 'undecided-model', operations: calls.length, steps: checker.mostSteps });
  }
  const conviction = checker.convict(calls);
  if (conviction === undefined) throw new PropertyViolated(rule, anomalyIn([], 'no-order'));
  const { wrong, earlier, allowed, isComplete } = conviction;
  const { output = '' } = wrong;
  const keys = lab.model?.isPerKey ? 1 : 0;
  const { miscount, write } = (allowed.length > 0 && miscountedItem(output, allowed, earlier, keys)) || {};
  const concerned = write ? [write] : earlier.toSorted((a, b) => a.callAt - b.callAt).slice(-SHOWN_MAX);
  const shown = allowed.slice(0, SHOWN_MAX).map(cut);
  throw new PropertyViolated(rule, {
    kind: 'illegal-result',
    ...named(wrong),
    earlier: concerned.map(named),
    result: cut(output),
    allowed: isComplete && allowed.length <= SHOWN_MAX ? shown : [...shown, '…'],
    ...(miscount && { miscount }),
    ...differenceOfLong(allowed, output),
    evidence: [answerOf(wrong)],
  });
}

/** The step that has ended a call. */
export function answerOf({ clientId, input, metadata }: Call): Evidence {
  return evidence('consequence', metadata as Sighting, {
    kind: 'ends-operation',
    method: input.method,
    client: String(clientId),
  });
}

export function named({ clientId, input, callAt }: Call): NamedCall & { atMs: number } {
  return { node: String(clientId), method: input.method, args: cut(input.args), atMs: callAt };
}
