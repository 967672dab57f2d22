import { levelCalled } from '../../checker/registry.ts';
import type { LabRule } from '../../sdk/lab.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';

type Specified = Pick<DeclaredLab, 'model' | 'rules'>;

/** A step need not check any result, so this claims no more than the model does. */
const FITS_STEPS = 'the results fit the lab’s model, with each operation taking effect between its call and its return';

/** The ids of the consistency levels that a lab demands. */
export function levelsOf({ model }: Specified): string[] {
  return [model?.level ?? []].flat();
}

/** The rules that follow from a lab's model, by their ids. */
export function modelRules(lab: Specified): Record<string, LabRule<unknown>> {
  const { model } = lab;
  const rules: Record<string, LabRule<unknown>> = {};
  // Without a model, the lab's own tests may check it.
  if (model === undefined || model.steps) rules.linearizability = { sentence: FITS_STEPS };
  for (const id of levelsOf(lab)) rules[id] = { sentence: levelCalled(id).promise };
  if (model?.convergesInMs !== undefined)
    rules.convergence = {
      sentence: `all clerks read the same after ${model.convergesInMs / 1000} s without faults or operations`,
      hint: 'a lost update is never sent again; a restarted node does not catch up; the outcome of a conflict depends on the order of arrival',
    };
  return rules;
}

/** The ids of the lab's own rules that have such a check. */
export function rulesWith(check: 'invariant' | 'finalCheck', { rules = {} }: Specified): string[] {
  return Object.entries(rules).flatMap(([id, rule]) => (rule[check] ? id : []));
}

/** The rule by which the added tests are listed: the foremost one that they check. */
export function ruleOfAddedTests(lab: Specified): string {
  const ofModel = lab.model ? Object.keys(modelRules(lab)) : [];
  const ids = [...ofModel, ...rulesWith('finalCheck', lab), ...rulesWith('invariant', lab)];
  return ids.find((id) => !lab.rules?.[id]?.isMinor) ?? 'every-call-returns';
}
