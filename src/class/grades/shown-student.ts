// A view that shows a score takes its student and its notes from here, so that it cannot leave a cause out.

import { shownLine, TEXT_MAX } from '../../base/shown-text.ts';
import type { ScoreNote, ShownStudent } from '../../report/pages/shown-student.ts';
import { sumPoints } from '../../runner/verdict/points.ts';
import { isExcused, KEY_KINDS, shownPerson } from '../people/keys.ts';
import { adjustmentLines, signedPoints } from './adjusted-points.ts';
import { groupOf, type SubmissionGrade } from './class-document.ts';
import { waiversOf } from './waivers.ts';

export const EXCUSE = 'excused from this assignment';

type Note = Omit<ScoreNote, 'kind'> | undefined;

/** In the order in which they apply. */
const NOTES: Readonly<Record<ScoreNote['kind'], (grade: SubmissionGrade) => Note>> = {
  waiver: waiverNote,
  adjusted: adjustmentNote,
  late: lateNote,
  excused: (grade) => (isExcused(grade) ? { label: 'excused', lines: [EXCUSE] } : undefined),
};

export function shownStudent(grade: SubmissionGrade): ShownStudent {
  const group = groupOf(grade);
  return {
    label: shownLine(shownPerson(grade)),
    ...(group !== undefined && { group: shownLine(group) }),
    aliases: KEY_KINDS.flatMap((kind) => grade.student[kind] ?? []).map((key) => shownLine(key)),
    notes: scoreNotes(grade),
  };
}

export function scoreNotes(grade: SubmissionGrade): ScoreNote[] {
  return Object.entries(NOTES).flatMap(([kind, noteOf]) => {
    const note = noteOf(grade);
    if (note === undefined) return [];
    const lines = note.lines.map((line) => shownLine(line, TEXT_MAX));
    return { kind: kind as ScoreNote['kind'], label: note.label, lines };
  });
}

/** The waivers that have helped a student. */
export function waiverLines(grade: SubmissionGrade): string[] {
  return waiversOf(grade).flatMap(({ rule, spared }) =>
    spared.length === 0 ? [] : `the code breaks the waived rule ${rule} in ${spared.join(', ')}`,
  );
}

function waiverNote(grade: SubmissionGrade): Note {
  const lines = waiverLines(grade);
  return lines.length === 0 ? undefined : { label: 'waiver', lines };
}

function adjustmentNote(grade: SubmissionGrade): Note {
  const lines = adjustmentLines(grade);
  if (lines.length === 0) return undefined;
  const change = sumPoints((grade.adjustments ?? []).map((each) => each.change));
  return { label: change === 0 || grade.score === null ? 'adjusted' : `adjusted: ${signedPoints(change)}`, lines };
}

function lateNote({ late, isMarkedLate, earned, score }: SubmissionGrade): Note {
  if (isMarkedLate && score !== null) return { label: 'marked late', lines: ['marked late by the platform'] };
  if (!late?.lateByMs) return undefined;
  const { factor, lateDaysUsed: days, explanation } = late;
  const lines = [explanation];
  if (factor !== 1) return { label: score === null ? 'late' : `late: ${earned} × ${factor}`, lines };
  // Work within the minutes of grace is not late.
  return { label: days === 0 ? 'past the deadline' : `${days} late ${days === 1 ? 'day' : 'days'}`, lines };
}
