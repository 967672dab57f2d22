import { cpSync, existsSync, lstatSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isOutside, realPath } from '../../base/paths.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import type { LoadedScenarios } from '../../runner/config/load-config.ts';
import { isScenario, type LabTest } from '../../testkit/lab-test/lab-test.ts';
import type { Plan } from '../plan/plan.ts';
import { skippedNotes } from '../plan/scenarios/names.ts';
import { labTreeOf, type Workspace } from '../plan/workspace.ts';
import { changedTesterFiles, contentOf, hasSeparateHandout } from './tester-files.ts';
import { type Tree, temporaryTree } from './tree.ts';

/** Go needs none of these large folders. */
const NOT_COPIED = ['.git', '.labs', '.cache', 'node_modules'];

/** A plan, and the tree that has its files. */
export interface Side {
  plan: Plan;
  tree: Tree;
}

/**
 * A side's plan for the code of another tree. Tests, tester, seeds, limits and the code's folder stay those of the side.
 *
 * @param repository the top of the checkout.
 */
export function withCode({ plan, tree: rules }: Side, code: Tree, repository: string): Side {
  const kept = hasSeparateHandout(plan.workspace) ? [] : changedTesterFiles(plan, rules, code);
  const tree = kept.length === 0 ? code : mixedTree(repository, { code, rules, kept });
  const workspace = movedWorkspace(plan.workspace, (path) => tree.pathOf(rules.checkoutPathOf(path)));
  return { plan: { ...plan, workspace }, tree };
}

/** A copy of `code` in which the `kept` files are as in `rules`. */
function mixedTree(repository: string, { code, rules, kept }: { code: Tree; rules: Tree; kept: string[] }): Tree {
  const tree = temporaryTree();
  mkdirSync(tree.workingFolder, { recursive: true });
  // These come first, so that nothing is written through a link of the other tree.
  for (const path of kept.filter((each) => existsSync(rules.pathOf(each))))
    cpSync(rules.pathOf(path), tree.pathOf(path), { dereference: true, recursive: true });
  const top = code.pathOf(repository);
  const copy = (from: string, to: string): void =>
    cpSync(from, to, { recursive: true, verbatimSymlinks: true, filter });
  function filter(source: string, target: string): boolean {
    const path = code.checkoutPathOf(source);
    if (NOT_COPIED.includes(basename(path)) || kept.includes(path)) return false;
    const entry = lstatSync(source);
    if (!entry.isSymbolicLink()) return entry.isDirectory() || (entry.isFile() && !existsSync(target));
    if (kept.every((each) => isOutside(path, each))) return true;
    // A link with a kept file behind it becomes a folder, which needs the other files, too.
    if (existsSync(source) && statSync(source).isDirectory() && !isOutside(realPath(top), realPath(source)))
      for (const name of readdirSync(source)) copy(join(source, name), join(target, name));
    return false;
  }
  copy(top, tree.pathOf(repository));
  return tree;
}

function movedWorkspace(workspace: Workspace, moved: (path: string) => string): Workspace {
  const { config, submission } = workspace;
  const folder = moved(submission.folder);
  const handout = hasSeparateHandout(workspace) ? config.handout : config.handout && { ...config.handout, folder };
  // A new search could be led away from a Go handout, for example by a `raft.ts` beside it.
  const isHandout = (handout ?? labTreeOf(submission)) !== undefined;
  return {
    ...workspace,
    config: { ...config, handout, submissionFolder: moved(config.submissionFolder) },
    submission: isHandout ? submission.movedTo(moved) : findSubmission(folder, { entries: config.entries }),
  };
}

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
