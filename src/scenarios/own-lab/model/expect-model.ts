import { showNumber } from '../../../base/show-number.ts';
import { evidence, Inconclusive, PropertyViolated, type Sighting } from '../../../testkit/lab-test/failure.ts';
import { anomalyIn } from '../../../testkit/lab-test/observations/anomalies.ts';
import { showCall } from '../../../testkit/lab-test/observations/calls.ts';
import { cut } from '../../../testkit/lab-test/observations/queries.ts';
import type { DeclaredLab } from '../../../testkit/lab-test/user-scenario.ts';
import { ruleOf } from '../record.ts';
import type { Call, HistoryChecker } from './history-checker.ts';
import { miscountedItem } from './miscounted-item.ts';

/** People do not read more operations or results than this. */
const SHOWN_MAX = 5;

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
    throw new Inconclusive('hard-history', rule, `the checker gave up on a history of ${calls.length} operations`, {
      actual: `it has neither found an order nor ruled all out in ${showNumber(checker.mostSteps)} steps of the lab’s model`,
      hint: 'the test has too many concurrent writes between its reads, which only the lab’s author can change',
    });
  }
  const conviction = checker.convict(calls);
  if (conviction === undefined) throw new PropertyViolated(rule, anomalyIn([], 'no-order'));
  const { wrong, earlier, allowed, isComplete } = conviction;
  const { clientId, input, output = '' } = wrong;
  const { miscount, write } = miscountedItem(output, allowed, earlier, lab.model?.isPerKey ? 1 : 0) ?? {};
  const concerned = write ? [write] : earlier.toSorted((a, b) => a.callAt - b.callAt).slice(-SHOWN_MAX);
  const shown = allowed.slice(0, SHOWN_MAX).map(cut);
  const ending = (role: 'before' | 'consequence', { metadata, input, clientId }: Call) =>
    evidence(role, metadata as Sighting, `ends the ${input.method} of ${clientId}`);
  throw new PropertyViolated(rule, {
    kind: 'wrong-result',
    node: String(clientId),
    method: input.method,
    args: cut(input.args),
    result: cut(output),
    allowed: isComplete && allowed.length <= SHOWN_MAX ? shown : [...shown, '…'],
    ...(miscount && { miscount }),
    remarks: [{ text: [...concerned, wrong].map(showOperation).join('\n') }],
    evidence: [...(write?.metadata ? [ending('before', write)] : []), ending('consequence', wrong)],
  });
}

function showOperation({ clientId, input, output, callAt, returnAt }: Call): string {
  const result = output === undefined || output === 'null' ? 'returned' : `→ ${cut(output)}`;
  const end = returnAt === undefined ? 'had not returned' : `${result} at ${returnAt.toFixed(1)} ms`;
  return `${clientId} at ${callAt.toFixed(1)} ms: ${showCall({ ...input, args: cut(input.args) })} ${end}`;
}
