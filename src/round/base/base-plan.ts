import { cpSync, existsSync, statSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { LabsError, orError } from '../../base/errors.ts';
import { isOutside, realPath } from '../../base/paths.ts';
import { findAssignment } from '../../runner/config/assignments.ts';
import { inFolder } from '../in-folder.ts';
import { begunParts } from '../plan/begun-parts.ts';
import { makePlan } from '../plan/make-plan.ts';
import type { ScenarioOrigins, TestOptions } from '../plan/options.ts';
import type { Plan } from '../plan/plan.ts';
import { pointsByFile } from '../plan/scenarios/add-scenarios.ts';
import { openWorkspace, type Workspace } from '../plan/workspace.ts';
import { gapsInRules, gapsInSources, refuseGaps } from './gaps.ts';
import type { Base } from './read-base.ts';

/** A command line of `labs ci`. */
export interface Request {
  names: readonly string[];
  options: TestOptions;
}

const UNKNOWN_NAME = ['unknown-part', 'unknown-test', 'no-points'];

/**
 * The plan that the same command has on the base. Undefined if the base requires nothing.
 *
 * @throws LabsError if the base's rules cannot be read, because guessing them could let a regression pass.
 */
export async function basePlan(base: Base, change: Plan, { names, options }: Request): Promise<Plan | undefined> {
  const lent = lendOutsideRules(base, change);
  const repository = base.tree.pathOf(base.repository);
  const scenarios: ScenarioOrigins = {
    // The change's config has a say in which folders are lent.
    submissions: lent.filter((path) => statSync(path).isDirectory()),
    own: [repository],
    // A broken scenario can be merged, and must not keep its own correction out.
    reportsBroken: 'in-summary',
  };
  const { metadata: _, ...moved } = { ...options, scenarios };
  for (const key of ['config', 'submission', 'handout'] as const) {
    const path = options[key];
    if (path !== undefined && isAbsolute(path)) moved[key] = base.tree.pathOf(realPath(path));
  }
  const plan = await inFolder(base.tree.workingFolder, () =>
    orError(() => planHere(base, { names, options: moved }, change.workspace.config.warnings)),
  );
  if (!(plan instanceof LabsError)) return plan;
  if (plan.code === 'no-base') throw plan;
  refuseGaps(base, gapsInSources(base));
  const reason = base.tree.withCheckoutPaths(plan.message);
  throw new LabsError('bad-base', `cannot read the rules of the base ${base.commit}: ${reason}`, {
    hint: 'correct this on the base’s branch; `labs ci` without --base tests the correction',
    cause: plan,
  });
}

/** A workflow may bring a config, scenarios or a handout from elsewhere. They hold for both sides. Returns the copies. */
function lendOutsideRules({ repository, tree }: Base, { settings, workspace }: Plan): string[] {
  const { path, handout, scenarioFiles = [] } = workspace.config;
  const lent = [
    path !== undefined && (settings.code.config !== undefined || isOutside(repository, path)) ? path : [],
    handout !== undefined && isOutside(handout.folder, workspace.submission.folder) ? handout.folder : [],
    ...scenarioFiles.map(({ inputs, isOwn }) => (isOwn ? [] : inputs)),
  ].flat();
  const copies: string[] = [];
  for (const each of lent.flatMap((written) => [realPath(written), written])) {
    if (existsSync(tree.pathOf(each))) continue;
    cpSync(realPath(each), tree.pathOf(each), { recursive: true });
    copies.push(tree.pathOf(each));
  }
  return copies;
}

/** The base's config may name scenarios outside the repository, even if the change's config no longer does. */
function lendNamedScenarios({ repository, tree }: Base, { config }: Workspace): void {
  for (const path of pointsByFile(config).keys()) {
    const original = tree.checkoutPathOf(path);
    if (isOutside(repository, original) && existsSync(original) && !existsSync(path)) cpSync(realPath(original), path);
  }
}

function planHere(
  base: Base,
  { names, options: { assignment, ...given } }: Request,
  told: readonly string[],
): Plan | undefined {
  const workspace = openWorkspace(given, told);
  const { config } = workspace;
  refuseGaps(base, gapsInRules(base, workspace));
  lendNamedScenarios(base, workspace);
  // Naming the assumed year spares a second note about it.
  const options = config.isCourseAssumed ? { ...given, course: config.course.id } : given;
  const planFor = (parts: readonly string[], more = {}) =>
    makePlan('ci', parts, { ...options, ...more }, config.warnings);
  const isNamed = names.length > 0 || assignment !== undefined;
  if (config.path === undefined) {
    // If such a base required all labs, the change that adds the first config could never pass.
    const begun = unless(['no-entry'], () => begunParts(options)) ?? [];
    if (begun.length === 0) return undefined;
    if (!isNamed) return planFor(begun);
  }
  if (!isNamed) return planFor([]);
  // The command line may name what only the change has.
  const known = names.filter((name) => unless(UNKNOWN_NAME, () => planFor([name])));
  if (assignment !== undefined && unless(['unknown-assignment'], () => findAssignment(config, assignment)))
    return planFor(known, { assignment });
  return known.length === 0 ? undefined : planFor(known);
}

/** Undefined after an error with one of these codes. */
function unless<Result>(codes: readonly string[], work: () => Result): Result | undefined {
  const result = orError(work);
  if (!(result instanceof LabsError)) return result;
  if (codes.includes(result.code)) return undefined;
  throw result;
}
