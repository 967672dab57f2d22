import { cpSync, existsSync, lstatSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isOutside } from '../../../base/is-outside.ts';
import { realPath } from '../../../base/real-path.ts';
import type { Plan } from '../../../plan/plan.ts';
import { labTreeOf, type Workspace } from '../../../plan/workspace.ts';
import { findSubmission } from '../../../submission/find-submission.ts';
import { changedTesterFiles, hasSeparateHandout } from './tester-files.ts';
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
