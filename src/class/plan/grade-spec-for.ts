import { LabsError, orError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import { submittedIn } from '../../round/plan/scenarios/origins.ts';
import { assignmentsOf, findAssignment } from '../../runner/config/assignments.ts';
import { type ConfigRequest, type LoadedConfig, usualParts } from '../../runner/config/load-config.ts';
import { submissionPlaces } from '../config/staff-config.ts';
import { withStaffScenarios } from '../config/staff-scenarios.ts';
import type { CourseSecret } from '../record/course-secret.ts';
import { courseOfSpec, type GradeSpec, hasOnlyRealClock, machineOfSpec } from '../record/grade-spec.ts';
import { changedSettings, regradeCommand } from '../run/changed-settings.ts';
import { makeSpec } from '../run/make-spec.ts';
import { type GradeOptions, hostOf } from './grade-options.ts';

interface SpecSettings {
  options: GradeOptions;
  secret: CourseSecret | undefined;
  /** The spec of the run that goes on. */
  saved: GradeSpec | undefined;
  savedHandout?: ConfigRequest['savedHandout'];
  /** The places of the students' files, besides those in the rosters. */
  submissions?: readonly string[];
  /** Id of the assignment of a term. */
  assignment: string | undefined;
}

/**
 * The spec for the first of these courses that has the wanted parts. The command line, the config and an existing run
 * go before all of them.
 *
 * @param courses undefined means the default.
 */
export function gradeSpecFor(
  courses: readonly (string | undefined)[],
  settings: SpecSettings,
): { spec: GradeSpec; notes: string[] } {
  const { options, secret, saved } = settings;
  const submissions = submissionPlaces(settings.submissions ?? [], options);
  const errors: unknown[] = [];
  for (const course of saved === undefined ? courses : [courseOfSpec(saved).id]) {
    const opened = openConfig({
      isSandboxed: true,
      origins: submittedIn(submissions),
      path: options.config,
      course: options.course,
      choice: { ...options, assignment: settings.assignment },
      handout: options.handout,
      studentFiles: options.studentFiles,
      machine: (saved && machineOfSpec(saved)) ?? options.machine,
      realClock: options.realClock ?? (saved && hasOnlyRealClock(saved)),
      solution: options.solution,
      savedChoice: saved,
      savedHandout: settings.savedHandout,
      courseOf: () => course,
    });
    const config = withStaffScenarios(opened, { saved: saved?.scenarios, submissions });
    const assignment = settings.assignment === undefined ? undefined : findAssignment(config, settings.assignment);
    const parts = assignment === undefined ? partsAlone(config, settings) : assignment.parts;
    const spec = orError(() => makeSpec({ config, parts, assignment, host: hostOf(options), secret }));
    if (!(spec instanceof LabsError)) return { spec, notes: [...config.warnings] };
    errors.push(spec);
  }
  throw errors[0];
}

/**
 * The spec with which a run is to go on. A start without code only corrects the run, so the config may have moved on. New
 * code under other settings may be that of the next lab, so then the folder has to agree with the config.
 */
export function continuedSpec(
  saved: GradeSpec,
  settings: SpecSettings,
  hasCode: boolean,
): { spec: GradeSpec; notes: string[] } {
  const { keepPolicy, parts, course, strictIsolation, handout, studentFiles } = settings.options;
  const today = orError(() => gradeSpecFor([undefined], settings));
  const mustAgree =
    !keepPolicy && (hasCode || (parts ?? course ?? strictIsolation ?? handout ?? studentFiles) !== undefined);
  if (today instanceof LabsError) {
    if (mustAgree) throw today;
    return {
      spec: saved,
      notes: [`the run keeps its own settings; the config could not be compared: ${today.message}`],
    };
  }
  if (mustAgree) return today;
  const kept = keptSettings(saved, today.spec, `\`${regradeCommand(saved, today.spec)}\` applies those`);
  return { spec: saved, notes: [...today.notes, ...kept] };
}

/** The parts of a run that is no assignment; empty for those of `grade.parts`. */
function partsAlone(config: LoadedConfig, { options, saved }: SpecSettings): readonly string[] {
  const ids = assignmentsOf(config).map(({ id }) => id);
  if (ids.length > 0 && saved === undefined) {
    throw new LabsError('no-assignment', 'the config lists a term’s assignments, but you did not say which to grade', {
      hint: `add --assignment with one of ${ids.join(', ')}`,
    });
  }
  if (options.parts !== undefined) return [options.parts];
  if (config.grade.parts !== undefined) return [];
  return saved === undefined ? usualParts(config) : saved.parts.map(({ id }) => id);
}

/** A note that says in what a run differs from the config; none if the two agree. */
export function keptSettings(kept: GradeSpec, today: GradeSpec, remedy: string): string[] {
  const differences = firstNames(changedSettings(kept, today));
  return differences.length === 0
    ? []
    : [`the run keeps its own settings, and the config’s differ (${differences.join('; ')}); ${remedy}`];
}
