import { EDITION } from '../../base/edition.ts';
import { LabsError, orError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { gradedPart } from '../../report/graded-part.ts';
import { assignmentsOf } from '../../runner/config/assignments.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { partsCalled } from '../../runner/config/names.ts';
import { withSavedScenarios, withStaffScenarios } from '../config/staff-scenarios.ts';
import { recountWarnings } from '../grades/class-warnings.ts';
import { differencesOf } from '../grades/differences.ts';
import type { GradedClass } from '../grades/mark-changes.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import { spelledAsSaved } from '../run/changed-settings.ts';

/** Warnings about runs that were graded under another policy than the config has now. */
export function termWarnings(classes: ReadonlyMap<string, GradedClass>, config: LoadedConfig): string[] {
  const planned = new Map(assignmentsOf(config).map((assignment) => [assignment.id, assignment]));
  const loaded = config.scenarios && orError(() => withStaffScenarios(config));
  const warnings = [...classes].flatMap(([id, { spec }]) => {
    const assignment = planned.get(id);
    if (assignment === undefined)
      return `${id} is not an assignment in the config, but its run still counts; move its folder out of the term’s if it should not`;
    const ids = assignment.parts
      .flatMap((names) => names.split(','))
      .flatMap((name) => partsCalled(config.course, name.trim()));
    // Each assignment may have had a handout of its own on the command line.
    const isOfOtherHandout = ids.length === 0 && (spec.handout ?? config.handout) !== undefined;
    const whole =
      loaded === undefined || loaded instanceof LabsError ? withSavedScenarios(config, spec.scenarios ?? []) : loaded;
    const parts = isOfOtherHandout ? spec.parts : ids.map((part) => gradedPart(part.id, whole));
    const latePolicy = spelledAsSaved(assignment.latePolicy, spec.latePolicy);
    const today = { ...assignment, latePolicy, rule: config.grade.rule, parts };
    const differences = differencesOf(policyOf(spec), policyOf(today));
    // The marks of another edition's tests cannot be counted again.
    const isLateness = differencesOf(policyOf(spec), policyOf({ ...today, latePolicy: spec.latePolicy })).length === 0;
    const how = spec.edition === EDITION || isLateness ? '--recount' : '--late-policy config';
    return differences.length === 0
      ? []
      : `${id} keeps the policy under which it was graded (${firstNames(differences).join('; ')}); \`labs regrade TERM/${id} ${how}\` applies the config’s`;
  });
  const isFree = config.grade.latePolicy === undefined;
  return [
    ...config.warnings,
    ...[...classes.values()].flatMap(({ spec }) => recountWarnings(spec)),
    ...(loaded instanceof LabsError
      ? [`the config’s scenarios cannot be compared with the runs’: ${loaded.message}`]
      : []),
    ...warnings,
    ...(isFree ? ['the config has deadlines, but no grade.latePolicy, so there is no late penalty'] : []),
  ];
}

function policyOf({ latePolicy, rule, parts }: Pick<GradeSpec, 'latePolicy' | 'rule' | 'parts'>): object {
  const points = Object.fromEntries(parts.flatMap(({ tests }) => tests.map(({ id, points }) => [id, points])));
  return { latePolicy, rule, points };
}
