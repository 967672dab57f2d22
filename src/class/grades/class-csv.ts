import { stringify } from 'csv-stringify/sync';
import { shownText } from '../../base/shown-text.ts';
import { asidesIn } from '../../report/asides.ts';
import type { ReportDocument } from '../../report/document.ts';
import { outcomesOf } from '../../report/test-outcome.ts';
import { roundPoints, sumPoints } from '../../verdict/points.ts';
import { adjustmentLines } from './adjusted-points.ts';
import type { ClassDocument } from './class-document.ts';
import { openReviews } from './open-reviews.ts';

/** The text of `grades.csv`: one row per student. Every cell is quoted, and a missing score is blank, not zero. */
export function classCsv(document: ClassDocument): string {
  const { run, submissions } = document;
  const isAdjusted = submissions.some(({ adjustments }) => adjustments);
  const remedies = new Map(
    openReviews(document).flatMap(({ id, what, remedy }) => (what === 'incomplete' && remedy ? [[id, remedy]] : [])),
  );
  const isMixed = submissions.some(({ gradedBy }) => gradedBy !== undefined);
  const hasVerdicts = submissions.some(({ report }) => report.summary.verdicts !== undefined);
  const hasAsides = submissions.some(({ report }) => asidesIn(report).length > 0);
  const header = [
    'student_id',
    'name',
    'email',
    'status',
    'max_score',
    ...run.parts.map((part) => `part_${part}`),
    'raw_score',
    'late_factor',
    'score',
    'late',
    'problem',
    'left_out',
    ...(isMixed ? ['graded_by'] : []),
    ...(hasVerdicts ? ['course_passed', 'course_tests', 'extra_passed', 'extra_tests'] : []),
    ...(hasAsides ? ['notes'] : []),
    ...(hasVerdicts ? ['course_failed_stricter', 'course_earned', 'extra_earned'] : []),
    ...(isAdjusted ? ['adjusted_by', 'adjustments'] : []),
    ...(remedies.size > 0 ? ['remedy'] : []),
  ];
  const rows = submissions.map((grade) => {
    const { id, student, status, points, parts, earned, late, score, problem, leftOut } = grade;
    const isKnown = status === 'graded';
    const tallies = [grade.report.summary.verdicts?.course, grade.report.summary.verdicts?.extra];
    return [
      id,
      student.name ?? '',
      student.email ?? '',
      status,
      points,
      ...parts.map((part) => (isKnown ? part.earned : '')),
      isKnown ? earned : '',
      late?.factor ?? '',
      score ?? '',
      late?.explanation ?? (grade.isMarkedLate ? 'marked late by the platform' : ''),
      problem ?? grade.untouched ?? '',
      leftOut.join(', '),
      ...(isMixed ? [grade.gradedBy?.join(' and ') ?? run.labsVersion] : []),
      ...(hasVerdicts ? tallies.flatMap((tally) => [isKnown ? (tally?.passed ?? '') : '', tally?.tests ?? '']) : []),
      ...(hasAsides ? [asidesIn(grade.report).join('; ')] : []),
      ...(hasVerdicts ? pointsBySuite(grade.report).map((cell) => (isKnown ? cell : '')) : []),
      ...(isAdjusted
        ? [isKnown ? roundPoints(earned - grade.report.summary.earned) : '', adjustmentLines(grade).join('; ')]
        : []),
      ...(remedies.size > 0 ? [remedies.get(id) ?? ''] : []),
    ].map((cell) => (typeof cell === 'number' ? cell : shownText(cell)));
  });
  return stringify([header, ...rows], { quoted: true, quoted_empty: true, escape_formulas: true });
}

/** These cells lead from the tallies to the score. */
function pointsBySuite(report: ReportDocument): number[] {
  const outcomes = outcomesOf(report);
  const earnedIn = (suite: string) =>
    sumPoints(outcomes.map(({ shown, earned }) => (shown.suite === suite ? earned : 0)));
  return [report.summary.verdicts?.furtherFailures ?? 0, earnedIn('course'), earnedIn('extra')];
}
