import { isDeepStrictEqual } from 'node:util';
import type { LoadedScenarios } from '../../../config/load-config.ts';
import type { Plan } from '../../../plan/plan.ts';
import { skippedNotes } from '../../../plan/scenarios/names.ts';
import { isScenario, type LabTest } from '../../../testkit/lab-test/lab-test.ts';
import { contentOf } from './tester-files.ts';
import type { Side } from './with-code.ts';

/** The files of a side's scenarios, with their imports, that the checkout has edited or deleted. */
export function changedScenarioFiles({ plan, tree }: Side): string[] {
  const inputs = new Set(plan.tests.flatMap(({ test }) => fileOf(plan, test)?.inputs ?? []));
  return [...inputs]
    .filter((path) => contentOf(path) !== contentOf(tree.checkoutPathOf(path)))
    .map(tree.checkoutPathOf);
}

/** True also for two tests that are no scenarios. A script's digest is short enough to be forged. */
export function playsTheSame({ scenario: a }: LabTest, { scenario: b }: LabTest): boolean {
  return isDeepStrictEqual([a?.script.code, a?.options], [b?.script.code, b?.options]);
}

/** A sentence for each missing or broken file of the base, unless the change's plan says the same. */
export function skippedInBase({ plan, tree }: Side, change: Plan): string[] {
  const skippedScenarios = (plan.workspace.config.skippedScenarios ?? [])
    .map(tree.withCheckoutPaths)
    .filter((reason) => !change.workspace.config.skippedScenarios?.includes(reason));
  return skippedNotes({ skippedScenarios }, 'Scenarios of the base');
}

/** The ids of a plan's scenarios that come with its code. Those of a change run, but have to pass only once they are merged. */
export function ownScenarioIds(plan: Plan): string[] {
  return plan.tests.flatMap(({ test }) => (isScenario(test) && fileOf(plan, test)?.isOwn ? test.id : []));
}

function fileOf({ workspace }: Plan, { scenario }: LabTest): LoadedScenarios | undefined {
  return workspace.config.scenarioFiles?.find(({ script }) => script === scenario?.script);
}
