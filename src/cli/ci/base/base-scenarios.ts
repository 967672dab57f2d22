import { realPath } from '../../../base/real-path.ts';
import type { LoadedScenarios } from '../../../config/load-config.ts';
import type { ScenarioTrust } from '../../../plan/options.ts';
import type { Plan } from '../../../plan/plan.ts';
import { liesIn } from '../../../plan/scenarios/trust.ts';
import type { LabTest } from '../../../testkit/lab-test/lab-test.ts';
import type { Base } from './read-base.ts';
import { contentOf } from './tester-files.ts';
import type { Side } from './with-code.ts';

/**
 * Trusts the files of the base's commit, and the staff's files that the change's plan has loaded.
 *
 * @param lent what has been copied into the base's tree. The change's config has a say in that.
 */
export function trustInBase({ repository, tree }: Base, change: Plan, lent: readonly string[]): ScenarioTrust {
  const ofStaff = (change.workspace.config.scenarioFiles ?? []).map(({ path }) => path);
  return ({ path }) =>
    ofStaff.includes(tree.checkoutPathOf(path)) ||
    (liesIn(tree.pathOf(repository), realPath(path)) && !lent.some((place) => liesIn(place, path)));
}

/** The files of a side's scenarios, with their imports, that the checkout has edited or deleted. */
export function changedScenarioFiles({ plan, tree }: Side): string[] {
  const inputs = new Set(plan.tests.flatMap(({ test }) => fileOf(plan, test)?.inputs ?? []));
  return [...inputs]
    .filter((path) => contentOf(path) !== contentOf(tree.checkoutPathOf(path)))
    .map(tree.checkoutPathOf);
}

/** Tells whether the other side still has the file of a scenario, although it has not loaded it. */
export function keepsScenario(test: LabTest, own: Side, other: Side): boolean {
  const file = fileOf(own.plan, test);
  return (
    file !== undefined &&
    other.plan.workspace.config.untrustedScenarios?.includes(own.tree.checkoutPathOf(file.path)) === true
  );
}

/** The change's files of scenarios that are new, or differ from the base's. */
export function scenariosOfChange(before: Side | undefined, change: Plan): string[] {
  const isKnown = (path: string): boolean =>
    before?.plan.workspace.config.scenarioFiles
      ?.find((file) => file.path === before.tree.pathOf(path))
      ?.inputs.every((input) => contentOf(input) === contentOf(before.tree.checkoutPathOf(input))) === true;
  return (change.workspace.config.untrustedScenarios ?? []).filter((path) => !isKnown(path));
}

function fileOf({ workspace }: Plan, { scenario }: LabTest): LoadedScenarios | undefined {
  return workspace.config.scenarioFiles?.find(({ script }) => script === scenario?.script);
}
