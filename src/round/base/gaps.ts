/**
 * A part of the base that cannot be restored must never count as empty, or a change could drop a rule by removing that part. So
 * the command stops unless the base's rules and the comparison can do without it.
 */

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { isOutside, shownPath } from '../../base/paths.ts';
import { shownLine } from '../../base/shown-text.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { SCENARIO_SUFFIX } from '../../testkit/lab-test/user-scenario.ts';
import { pointsByFile } from '../plan/scenarios/add-scenarios.ts';
import { SCENARIO_FOLDERS } from '../plan/scenarios/find-files.ts';
import { labTreeOf, lacksCode, type Workspace } from '../plan/workspace.ts';
import type { Base } from './read-base.ts';
import { contentOf, isIgnoredByTester } from './tester-files.ts';
import type { Tree } from './tree.ts';
import type { Gap } from './write-commit.ts';

/** The files that a config can be, that scripts can import, and by which Go code is found. */
const SOURCE = /\.([cm]?[jt]sx?|json|txt|css|go|mod|sum|work)$/;
const GAPS_TOLD = 5;

/** @throws LabsError that says how to fetch these gaps, if there are any. */
export function refuseGaps({ commit, tree }: Base, gaps: readonly Gap[]): void {
  if (gaps.length === 0) return;
  const here = tree.checkoutPathOf(tree.workingFolder);
  const parts = gaps.map(({ path, nature }) => shownLine(`${shownPath(path, here)} is ${nature}`, 500));
  const remedies = [...new Set(gaps.map(({ remedy }) => remedy))];
  throw new LabsError('no-base', `cannot restore the base ${commit}: ${firstNames(parts).join('; ')}`, {
    hint: remedies.slice(0, GAPS_TOLD).join('\n'),
  });
}

/** The gaps that may be the reason why something of the base does not load. */
export function gapsInSources({ gaps }: Base): Gap[] {
  return gaps.filter(({ path, isFile }) => !isFile || SOURCE.test(path));
}

/** The gaps that may be the reason why the code of a workspace does not build on the base. */
export function gapsInCode(base: Base, { submission }: Workspace, tree: Tree = base.tree): Gap[] {
  const folder = tree.checkoutPathOf(labTreeOf(submission)?.moduleFolder ?? submission.folder);
  // A go.mod can replace a module with any folder.
  const isWide = /=>\s*"?[./]/.test(contentOf(join(base.tree.pathOf(folder), 'go.mod')) ?? '');
  return gapsInSources(base).filter(({ path }) => isWide || overlaps(folder, path));
}

/** The gaps that may hold a config, a scenario or a file of the tests. @param workspace the base's, as it is without them. */
export function gapsInRules(base: Base, workspace: Workspace): Gap[] {
  const { config, submission } = workspace;
  const inCheckout = (paths: readonly (string | undefined)[]): string[] =>
    paths.flatMap((path) => (path === undefined ? [] : base.tree.checkoutPathOf(path)));
  const labTree = labTreeOf(submission);
  const homes = inCheckout([base.tree.workingFolder, submission.folder, labTree?.root, config.path]);
  const absent = [...pointsByFile(config).keys()].filter((path) => !existsSync(path));
  const isNamed = ({ path }: Gap): boolean => inCheckout(absent).some((file) => overlaps(file, path));
  // Go's tests may read any file. But a change cannot have replaced a file that it lacks, too.
  const isOfGo = ({ path, isLackedByChange }: Gap): boolean =>
    inCheckout([config.handout?.folder, labTree?.moduleFolder]).some(
      (top) =>
        !isOutside(path, top) ||
        (!isLackedByChange && !isOutside(top, path) && !isIgnoredByTester(relative(top, path))),
    );
  const labFolders = config.scenarioFiles?.map(({ labFolder }) => labFolder) ?? [];
  const isSearched = ({ path, isFile }: Gap): boolean => {
    const name = basename(path);
    if (
      isFile &&
      (name.endsWith(SCENARIO_SUFFIX) || (name === 'hidden.ts' && inCheckout(labFolders).includes(dirname(path))))
    )
      return true;
    const isKnownName = name === CONFIG_NAME || (!isFile && SCENARIO_FOLDERS.includes(name));
    return homes.some((home) => !isOutside(isKnownName ? dirname(path) : path, home));
  };
  const hasBrokenScenario = (config.skippedScenarios?.length ?? 0) > absent.length;
  // Without a config, the code decides which parts are required. Without code, no scenarios are found.
  const dependsOnCode = config.path === undefined || lacksCode(workspace);
  const suspects = hasBrokenScenario ? gapsInSources(base) : dependsOnCode ? gapsInCode(base, workspace) : [];
  return base.gaps.filter((gap) => suspects.includes(gap) || isSearched(gap) || isNamed(gap) || isOfGo(gap));
}

function overlaps(a: string, b: string): boolean {
  return !isOutside(a, b) || !isOutside(b, a);
}
