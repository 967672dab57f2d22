import { isDeepStrictEqual } from 'node:util';
import { accept, type Model, type Operation, reject } from 'porcupine-ts';
import { known } from '../../base/assert.ts';
import { checkLinearizable, shortestIllegalPast } from '../../checker/check-linearizable.ts';
import { evidence, type Sighting } from '../../testkit/lab-test/evidence.ts';
import { Inconclusive, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { anomalyIn } from '../../testkit/lab-test/observations/anomalies.ts';
import { showCall } from '../../testkit/lab-test/observations/calls.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import type { Input, LabCode } from './lab-code.ts';
import { ruleOf } from './record.ts';

type Call = Operation<Input, string>;

/** A new step is a question to the lab's realm, which may be in another process. */
const BUDGET = { maxSteps: 200_000 };
/** People do not read more operations or results than this. */
const SHOWN_MAX = 5;

/** @throws PropertyViolated when a history is not linearizable under a lab's model, and Inconclusive when the checker cannot tell. */
export function expectModel(calls: readonly Call[], lab: DeclaredLab, code: LabCode, budget = BUDGET): void {
  const { initial, isPerKey } = known(lab.model, 'model');
  const keyOf = ({ args }: Input): string => (isPerKey ? JSON.stringify(JSON.parse(args)[0] ?? null) : '');
  /** The results that the model has given for each operation, in any order that was tried. */
  const results = new Map<Input, Set<string>>();
  const model: Model<string, Input, string> = {
    name: lab.name,
    init: () => JSON.stringify(initial),
    step(before, input, output) {
      const { state, result } = code.step(before, input);
      if (result === undefined || output === undefined) return accept(state);
      results.set(input, (results.get(input) ?? new Set<string>()).add(result));
      return result === output || isDeepStrictEqual(JSON.parse(result), JSON.parse(output)) ? accept(state) : reject();
    },
    partitionKey: keyOf,
    stateKey: (state) => state,
  };
  const verdict = checkLinearizable(model, calls, budget);
  if (verdict.outcome === 'ok') return;
  const rule = ruleOf(lab, 'linearizability');
  if (verdict.outcome === 'unknown') throw new Inconclusive('hard-history', rule, verdict.reason);
  const { wrong, others } = shortestIllegalPast(model, calls, budget);
  const earlier = others.filter(({ input }) => keyOf(input) === keyOf(wrong.input));
  const trials = [...(results.get(wrong.input) ?? [])].map((output) => ({
    output,
    outcome: checkLinearizable(model, [...earlier, { ...wrong, output }], budget).outcome,
  }));
  const allowed = trials.filter(({ outcome }) => outcome === 'ok').map(({ output }) => cut(output));
  // If the checker has run out of steps, an earlier operation may be the wrong one, or further results may be right.
  if (allowed.length === 0) throw new PropertyViolated(rule, anomalyIn([], 'no-order'));
  const isComplete = allowed.length <= SHOWN_MAX && trials.every(({ outcome }) => outcome !== 'unknown');
  const { clientId, input, output = '' } = wrong;
  const lines = [...earlier.toSorted((a, b) => a.callAt - b.callAt).slice(-SHOWN_MAX), wrong].map(showOperation);
  throw new PropertyViolated(rule, {
    kind: 'wrong-result',
    node: String(clientId),
    method: input.method,
    args: cut(input.args),
    result: cut(output),
    allowed: isComplete ? allowed : [...allowed.slice(0, SHOWN_MAX), '…'],
    remarks: [{ text: lines.join('\n') }],
    evidence: [evidence('consequence', wrong.metadata as Sighting, `ends the ${input.method} of ${clientId}`)],
  });
}

function showOperation({ clientId, input, output, callAt, returnAt }: Call): string {
  const end = returnAt === undefined ? 'had not returned' : `→ ${cut(output ?? '')} at ${returnAt.toFixed(1)} ms`;
  return `${clientId} at ${callAt.toFixed(1)} ms: ${showCall({ ...input, args: cut(input.args) })} ${end}`;
}
