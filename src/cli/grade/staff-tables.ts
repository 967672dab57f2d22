import type { GradedClass } from '../../class/grades/mark-changes.ts';
import { type Adjustments, readAdjustments } from '../../class/people/adjustments.ts';
import { type Extensions, readExtensions } from '../../class/people/extensions.ts';
import { findStudent } from '../../class/people/find-student.ts';
import { requireOneAssignment } from '../../class/people/people-in-table.ts';
import { type Roster, readRoster } from '../../class/people/roster.ts';
import type { LatePolicy } from '../../class/record/grade-spec.ts';
import type { ClassEntry } from '../../class/record/journal-record.ts';
import { assignmentsOf } from '../../config/assignments.ts';
import type { Target } from './find-target.ts';
import type { GradeOptions } from './grade-options.ts';

/** Reads the tables that the options name. The notes say how they were understood. */
export function readTables(
  options: GradeOptions,
  { assignment, config }: Target,
  policy: LatePolicy | null,
): { rosters: Roster[]; extensions: Extensions[]; adjustments: Adjustments[]; notes: string[] } {
  const rows = assignment === undefined ? undefined : { assignments: assignmentsOf(config), current: assignment };
  const rosters = (options.roster ?? []).map((file) => readRoster(file, policy, rows));
  const extensions = (options.extensions ?? []).map((file) => readExtensions(file, policy, rows));
  const adjustments = (options.adjustments ?? []).map((file) => readAdjustments(file, rows));
  if (rows === undefined) requireOneAssignment(...[...extensions, ...adjustments].map(({ table }) => table));
  const notes = [...rosters, ...extensions, ...adjustments].flatMap((table) => table.notes);
  return { rosters, extensions, adjustments, notes };
}

/** The students whom an option names, by a pseudonym or by any of their keys. */
export function studentsCalled(
  names: string | undefined,
  entries: readonly ClassEntry[],
  graded: GradedClass | undefined,
): ClassEntry[] {
  const shownIds = graded?.document.submissions.map(({ id }) => id) ?? [];
  return (names?.split(',') ?? []).map((text) => entries[shownIds.indexOf(text)] ?? findStudent(entries, text));
}
