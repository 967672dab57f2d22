import { stringify } from 'csv-stringify/sync';
import { shownText } from '../../base/shown-text.ts';
import { asidesIn } from '../../report/asides.ts';
import type { ReportDocument } from '../../report/document.ts';
import { outcomesOf } from '../../report/test-outcome.ts';
import { roundPoints, sumPoints } from '../../runner/verdict/points.ts';
import { isExcused } from '../people/keys.ts';
import { adjustmentLines } from './adjusted-points.ts';
import { bonusOf, mayHaveBonus } from './bonus.ts';
import { type ClassDocument, groupOf, type SubmissionGrade } from './class-document.ts';
import { openReviews } from './open-reviews.ts';
import { rankingsOf } from './rankings.ts';
import { waiverLines } from './shown-student.ts';

/** A column's cell in a student's row. */
type CellOf = (grade: SubmissionGrade) => string | number | null | undefined;

/** The text of `grades.csv`: one row per student. Every cell is quoted, and a missing score is blank, not zero. */
export function classCsv(document: ClassDocument): string {
  const columns = columnsOf(document);
  const shown = (cell: ReturnType<CellOf>) => (typeof cell === 'number' ? cell : shownText(cell ?? ''));
  const rows = document.submissions.map((grade) => Object.values(columns).map((cellOf) => shown(cellOf(grade))));
  return stringify([Object.keys(columns), ...rows], { quoted: true, quoted_empty: true, escape_formulas: true });
}

function columnsOf(document: ClassDocument): Record<string, CellOf> {
  const { run, submissions } = document;
  const remedies = new Map(
    openReviews(document).flatMap(({ id, what, remedy }) => (what === 'incomplete' && remedy ? [[id, remedy]] : [])),
  );
  const isMixed = submissions.some(({ gradedBy }) => gradedBy !== undefined);
  const hasVerdicts = submissions.some(({ report }) => report.summary.verdicts !== undefined);
  const hasAsides = submissions.some(({ report }) => asidesIn(report).length > 0);
  return {
    student_id: ({ id }) => id,
    name: ({ student }) => student.name,
    email: ({ student }) => student.email,
    status: ({ status }) => status,
    max_score: ({ points }) => points,
    ...Object.fromEntries(run.parts.map((id, i) => [`part_${id}`, ifGraded(({ parts }) => parts[i]?.earned)])),
    raw_score: ifGraded(({ earned }) => earned),
    late_factor: ({ late }) => late?.factor,
    score: ({ score }) => score,
    late: ({ late, isMarkedLate }) => late?.explanation ?? (isMarkedLate && 'marked late by the platform'),
    problem: ({ problem, untouched }) => problem ?? untouched,
    left_out: ({ leftOut }) => leftOut.join(', '),
    ...(isMixed && { graded_by: ({ gradedBy }) => gradedBy?.join(' and ') ?? run.labsVersion }),
    ...(hasVerdicts && {
      course_passed: ifGraded(({ report }) => report.summary.verdicts?.course.passed),
      course_tests: ({ report }) => report.summary.verdicts?.course.tests,
      extra_passed: ifGraded(({ report }) => report.summary.verdicts?.extra.passed),
      extra_tests: ({ report }) => report.summary.verdicts?.extra.tests,
    }),
    ...(hasAsides && { notes: ({ report }) => asidesIn(report).join('; ') }),
    // These cells lead from the tallies to the score.
    ...(hasVerdicts && {
      course_failed_stricter: ifGraded(({ report }) => report.summary.verdicts?.furtherFailures ?? 0),
      course_earned: ifGraded(({ report }) => earnedIn(report, 'course')),
      extra_earned: ifGraded(({ report }) => earnedIn(report, 'extra')),
    }),
    ...(submissions.some((grade) => adjustmentLines(grade).length > 0) && {
      adjusted_by: ifGraded(({ earned, report }) => roundPoints(earned - report.summary.earned)),
      adjustments: (grade) => adjustmentLines(grade).join('; '),
    }),
    ...(remedies.size > 0 && { remedy: ({ id }) => remedies.get(id) }),
    ...(submissions.some(mayHaveBonus) && { bonus: ifGraded(bonusOf) }),
    ...Object.fromEntries(
      rankingsOf(document).map(({ title, places }): [string, CellOf] => {
        const values = new Map(places.flatMap(({ grades, measure }) => grades.map((grade) => [grade, measure.value])));
        return [shownText(title), (grade) => values.get(grade)];
      }),
    ),
    ...withValues(submissions, {
      group: groupOf,
      excused: (grade) => (isExcused(grade) ? 'yes' : undefined),
      waivers: (grade) => waiverLines(grade).join('; '),
    }),
  };
}

/** The columns in which some student has a cell. */
function withValues(submissions: readonly SubmissionGrade[], columns: Record<string, CellOf>): Record<string, CellOf> {
  return Object.fromEntries(Object.entries(columns).filter(([, cellOf]) => submissions.some(cellOf)));
}

function ifGraded(cellOf: CellOf): CellOf {
  return (grade) => (grade.status === 'graded' ? cellOf(grade) : '');
}

function earnedIn(report: ReportDocument, suite: string): number {
  return sumPoints(outcomesOf(report).map(({ shown, earned }) => (shown.suite === suite ? earned : 0)));
}
