import { realPath } from '../../../base/real-path.ts';
import type { LoadedScenarios } from '../../../config/load-config.ts';
import type { ScenarioTrust } from '../../../plan/options.ts';
import type { Plan } from '../../../plan/plan.ts';
import { pointsByFile } from '../../../plan/scenarios/add-scenarios.ts';
import { skippedNotes } from '../../../plan/scenarios/names.ts';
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
  const ofStaff = (change.workspace.config.scenarioFiles ?? []).flatMap(({ inputs }) => inputs);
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

/** What a scenario loses on the other side. Undefined unless that side still has its file, and has not loaded it. */
export function lossesOfUnloaded(test: LabTest, own: Side, other: Side): string[] | undefined {
  const file = fileOf(own.plan, test);
  const path = file && own.tree.checkoutPathOf(file.path);
  const { config } = other.plan.workspace;
  if (path === undefined || !config.untrustedScenarios?.includes(path)) return undefined;
  const points = pointsByFile(config).get(path);
  if (points === 0 && test.scenario?.points !== 0) return ['no longer required'];
  return points === undefined && test.scenario?.points !== undefined ? ['no longer named under "scenarios"'] : [];
}

/** A sentence for each missing or broken file of the base, unless the change's plan says the same. */
export function skippedInBase({ plan, tree }: Side, change: Plan): string[] {
  const skippedScenarios = (plan.workspace.config.skippedScenarios ?? [])
    .map(tree.withCheckoutPaths)
    .filter((reason) => !change.workspace.config.skippedScenarios?.includes(reason));
  return skippedNotes({ skippedScenarios }, 'Scenarios of the base');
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
