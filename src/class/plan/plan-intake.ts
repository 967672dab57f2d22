// The staff's tables and the students that a run has already, which the plans of open and sealed runs share.

import { existsSync } from 'node:fs';
import { assignmentsOf } from '../../runner/config/assignments.ts';
import { withJudgedResults } from '../grades/judged-results.ts';
import type { GradedClass } from '../grades/mark-changes.ts';
import { type Adjustments, readAdjustments } from '../people/adjustments.ts';
import { type Extensions, readExtensions } from '../people/extensions.ts';
import { findStudent } from '../people/find-student.ts';
import { requireOneAssignment } from '../people/people-in-table.ts';
import { type Roster, readRoster } from '../people/roster.ts';
import type { ClassResults } from '../record/class-results.ts';
import type { LatePolicy } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { readDropped } from '../run/dropped-file.ts';
import { classIn, resultsIn } from '../run/graded-class.ts';
import type { RunFolder } from '../run/run-folder.ts';
import type { Target } from './find-target.ts';
import type { GradeOptions } from './grade-options.ts';
import type { Intake } from './grade-plan.ts';

interface Tables {
  rosters: Roster[];
  extensions: Extensions[];
  adjustments: Adjustments[];
  /** True if a roster gives the path of somebody's code. */
  hasPaths: boolean;
  /** They say how the tables were understood. */
  notes: string[];
}

/** The class that a run has before the command. */
interface StoredClass {
  stored: ClassResults | undefined;
  before: GradedClass | undefined;
  wasAnonymous: boolean;
}

/** Reads the tables that the options name. */
export function readTables(options: GradeOptions, { assignment, config }: Target, policy: LatePolicy | null): Tables {
  const rows = assignment === undefined ? undefined : { assignments: assignmentsOf(config), current: assignment };
  const rosters = (options.roster ?? []).map((file) => readRoster(file, policy, rows));
  const extensions = (options.extensions ?? []).map((file) => readExtensions(file, policy, rows));
  const adjustments = (options.adjustments ?? []).map((file) => readAdjustments(file, rows));
  if (rows === undefined) requireOneAssignment(...[...extensions, ...adjustments].map(({ table }) => table));
  const notes = [...rosters, ...extensions, ...adjustments].flatMap((table) => table.notes);
  const hasPaths = rosters.some(({ entries }) => entries.some(({ path }) => path));
  return { rosters, extensions, adjustments, hasPaths, notes };
}

export function storedClassIn(saved: RunFolder | undefined): StoredClass {
  const stored = saved && existsSync(saved.journalPath) ? resultsIn(saved) : undefined;
  const before = saved && stored && classIn(saved, stored);
  const wasAnonymous = before?.entries.some(({ id }, place) => id !== before.document.submissions[place]?.id) ?? false;
  return { stored, before, wasAnonymous };
}

/** The students who stay in the run, those of them who keep their time, and the uploads that stay out of it. */
export function keptStudents(
  saved: RunFolder | undefined,
  before: GradedClass | undefined,
  { forget, keepTime }: GradeOptions,
): Pick<Intake, 'before' | 'keepingTime' | 'dropped'> {
  const earlier = before ? withJudgedResults(before.entries, before.document) : [];
  const dropped = saved ? readDropped(saved) : [];
  const gone = dropped.flatMap(({ id, reason }) => (reason === 'forgotten' ? id : []));
  const forgotten = studentsCalled(forget, earlier, before, gone);
  return {
    before: earlier.filter((entry) => !forgotten.includes(entry)),
    dropped: [...dropped, ...forgotten.map(({ id, digest }) => ({ id, digest, reason: 'forgotten' as const }))],
    keepingTime: studentsCalled(keepTime, earlier, before),
  };
}

/**
 * The students whom an option names, by a pseudonym or by any of their keys.
 *
 * @param gone ids that the run may lack, because the same command has been given before.
 */
function studentsCalled(
  names: string | undefined,
  entries: readonly ClassEntry[],
  graded: GradedClass | undefined,
  gone: readonly string[] = [],
): ClassEntry[] {
  const shownIds = graded?.document.submissions.map(({ id }) => id) ?? [];
  // An upload's name may have a comma.
  const ids = entries.map(({ id }) => id);
  const texts = names !== undefined && [...ids, ...gone].includes(names) ? [names] : names?.split(',');
  return (texts ?? [])
    .filter((text) => ids.includes(text) || !gone.includes(text))
    .map((text) => entries[shownIds.indexOf(text)] ?? findStudent(entries, text));
}
