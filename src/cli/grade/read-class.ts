import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { installedGo, needsGoIn } from '../../class/executors/go-release.ts';
import { courseOfClass, hiddenSourceWarnings, withSlowness, withStubs } from '../../class/intake/class-code.ts';
import { collectClass } from '../../class/intake/collect-class.ts';
import { takePackages } from '../../class/intake/take-packages.ts';
import { withAdjustments } from '../../class/people/adjustments.ts';
import { requireOneStoredAssignment } from '../../class/people/people-in-table.ts';
import type { ClassResults } from '../../class/record/class-results.ts';
import { courseOfSpec } from '../../class/record/grade-spec.ts';
import type { ClassEntry } from '../../class/record/journal-record.ts';
import { openUnits } from '../../class/record/referee-units.ts';
import { unitsOf } from '../../class/record/units.ts';
import { idsByPseudonym } from '../../class/run/private-names.ts';
import { ownLabsOf } from '../../labs/courses/course.ts';
import { endBusy, showBusy, turnBusy } from '../spinner.ts';
import type { ClassToGrade, GradePlan, Remarks, Submissions } from './grade-plan.ts';
import { portsWarnings } from './ports-warnings.ts';
import { takeHandout } from './take-handout.ts';

/** Reads the submissions into the plan's folder, and joins them with the students that the run has already. */
export async function readClass(plan: GradePlan, source: Submissions): Promise<ClassToGrade & Remarks> {
  const { config, out, sealed } = plan;
  const { stored, hasCode } = source;
  const codeFolder = join(out.path, 'code');
  const ofPackages = sealed ? [] : takePackages(config, codeFolder, { keepsResults: (stored?.units.length ?? 0) > 0 });
  const handout = sealed ? undefined : takeHandout(plan.spec, config, codeFolder);
  if (hasCode) await showBusy('looking for submissions');
  const collected = await collectClass({
    ...source.intake,
    policy: plan.spec.latePolicy,
    entries: plan.spec.entries,
    ownLabs: ownLabsOf(courseOfSpec(plan.spec)),
    codeFolder,
    layout: handout?.layout,
    jobs: plan.workers.jobs,
    onProgress: (read, all) => turnBusy(`${read} of ${all} submissions read`),
  }).finally(endBusy);
  const rules = source.rulesFor(plan.spec.handout ? undefined : courseOfClass(collected.entries, codeFolder));
  const { spec } = rules;
  const examined = sealed
    ? collected.entries
    : withStubs(withSlowness(collected.entries, codeFolder), codeFolder, { spec, before: plan.before?.entries ?? [] });
  const adjusted = withAdjustments(examined, source.adjustments, { spec, pseudonyms: idsByPseudonym(out.path) });
  const { entries } = adjusted;
  if (spec.assignment === undefined) requireOneStoredAssignment(entries);
  const { goVersion, notes = [] } = stored && !sealed ? goOfRun(plan, stored, entries) : {};
  const warnings = [
    ...ofPackages,
    ...collected.warnings,
    ...adjusted.warnings,
    ...(hasCode ? hiddenSourceWarnings(entries, codeFolder) : []),
    ...(sealed ? [] : portsWarnings({ spec, codeFolder }, entries)),
    ...rules.warnings,
  ];
  const remarks = { notes: [...rules.notes, ...notes], warnings: sealed ? [] : warnings, lastWarnings: warnings };
  return { spec, entries, handout, goVersion, ...remarks };
}

/**
 * The release of Go with which a run goes on; undefined if it has none yet.
 *
 * @throws LabsError if this machine would judge the rest of the class with another one.
 */
export function goOfRun(
  { spec, out, workers }: Pick<GradePlan, 'spec' | 'out' | 'workers'>,
  results: ClassResults,
  entries: readonly ClassEntry[],
): { goVersion?: string | undefined; notes?: string[] } {
  const { goVersions } = results;
  const [kept] = goVersions;
  const installed = kept === undefined ? undefined : installedGo();
  if (installed === undefined || goVersions.includes(installed)) return { goVersion: installed ?? kept };
  const difference = `the run was graded with Go ${goVersions.join(' and ')}, but this machine has Go ${installed}`;
  results.forgetUndecided();
  const open = openUnits(spec, unitsOf(spec, entries), results);
  if (workers.redis === undefined && open.some(needsGoIn(spec, (digest) => join(out.path, 'code', digest)))) {
    const remedy = out.shard === undefined ? '`labs regrade RUN` grades everybody' : '--fresh grades the shard';
    throw new LabsError('other-go', `${difference}, which may judge the same code differently`, {
      hint: `put GOTOOLCHAIN=go${kept} before the command, or install that release; ${remedy} again with Go ${installed}`,
    });
  }
  return { goVersion: kept, notes: [`${difference}; the run keeps its release`] };
}
