import type { ChalkInstance } from 'chalk';
import { listIds } from '../../base/first-names.ts';
import { groupsOf } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { shortMark } from '../../report/mark.ts';
import { portsName } from '../../report/verdicts.ts';
import { isExcused, shownPerson } from '../people/keys.ts';
import { markOfGrade, markOfPart } from './bonus.ts';
import { type ClassDocument, type ClassSummary, isAbsent, type SubmissionGrade } from './class-document.ts';
import { classFigures, countedNoun, countedTests } from './class-figures.ts';
import { HOW_TO_ADJUST, isUnfinished, needsReview, openReviews, reviewWords } from './open-reviews.ts';
import { shownStudent } from './shown-student.ts';
import { shownTitle } from './shown-title.ts';
import { withBriefProblem } from './submission-grade.ts';
import { classWaivers } from './waivers.ts';

const HARDEST_TOLD = 5;
const BAR_CHARS = 40;
const PROBLEM_CHARS = 100;
const REVIEW_ITEM_CHARS = 300;
/** Longest id and name: one long name must not push all scores off the screen. */
const NAME_CHARS = 40;

/** The result of a class as people read it: one line per submission, then a summary of the class. */
export function classText(document: ClassDocument, paint: ChalkInstance): string {
  const submissions = document.submissions.map(withBriefProblem);
  const width = Math.max(...submissions.map((grade) => nameOf(grade).length), 0);
  const verdicts = submissions[0]?.report.summary.verdicts;
  return [
    ...submissions.map((grade) => submissionLine(grade, width, paint)),
    ...(verdicts?.course.tests && submissions.some(({ goVersions }) => goVersions !== undefined)
      ? [paint.dim(`  course: our ${portsName(verdicts.year)}; --handout runs the course’s own`)]
      : []),
    '',
    ...summaryLines({ ...document, submissions }, submissions[0]?.points ?? 0, paint),
    '',
  ].join('\n');
}

function submissionLine(grade: SubmissionGrade, width: number, paint: ChalkInstance): string {
  const { status, parts, leftOut } = grade;
  const mark = markOfGrade(grade);
  const problem = grade.problem ?? grade.untouched ?? null;
  const name = nameOf(grade).padEnd(width);
  const { notes, group } = shownStudent(grade);
  const labels = [
    ...notes.map(({ label }) => label),
    ...(group === undefined ? [] : [`group ${cut(group, NAME_CHARS)}`]),
  ]
    .map((label) => `  ${label}`)
    .join('');
  if (status === 'missing')
    return `  ${name}${isExcused(grade) ? '' : `  ${paint.dim(shownLine(problem ?? 'nothing was submitted'))}`}${labels}`;
  const colour = mark === undefined ? paint.yellow : mark.earned >= mark.points ? paint.green : paint.red;
  const total = mark === undefined ? 'incomplete' : shortMark(mark);
  const byPart = (grade.question === undefined && !isAbsent(grade) ? parts : [])
    .map((part) => `${part.id} ${shortMark(markOfPart(grade, part), '/')}`)
    .join('  ');
  const isToldInReview = status === 'incomplete' && grade.question === undefined && !isUnfinished(grade);
  const reason =
    problem === null || isToldInReview
      ? ''
      : `  ${cut(problem, grade.question === undefined ? PROBLEM_CHARS : REVIEW_ITEM_CHARS)}`;
  const others = leftOut.length === 0 ? '' : `  not graded: ${cut(leftOut.join(', '), PROBLEM_CHARS)}`;
  return `  ${name}  ${colour(total.padEnd(14))} ${paint.dim(byPart + talliesOf(grade))}${labels}${paint.dim(reason + others)}`.trimEnd();
}

/** The numbers of the ports and of the stricter tests that pass. */
function talliesOf(grade: SubmissionGrade): string {
  const { verdicts } = grade.report.summary;
  if (verdicts === undefined || grade.status !== 'graded' || isAbsent(grade)) return '';
  const { course, extra, scenarios, furtherFailures } = verdicts;
  return [
    course.tests > 0 && `  course ${course.passed}/${course.tests}`,
    furtherFailures > 0 && ` (stricter checks fail in ${furtherFailures} of them)`,
    extra.tests > 0 && `  stricter ${extra.passed}/${extra.tests}`,
    scenarios && `  scenarios ${scenarios.passed}/${scenarios.tests}`,
  ]
    .filter(Boolean)
    .join('');
}

function summaryLines(document: ClassDocument, points: number, paint: ChalkInstance): string[] {
  const { graded, incomplete, missing, excused, mean, median, basis, histogram, hasHistogram } = classFigures(document);
  const counts = [
    `${document.submissions.length} ${countedNoun(document)}`,
    `${graded} graded`,
    ...(incomplete > 0 ? [`${incomplete} incomplete`] : []),
    ...(missing > 0 ? [`${missing} missing`] : []),
    ...(excused > 0 ? [`${excused} excused`] : []),
  ];
  const most = Math.max(...histogram.map(({ count }) => count), 1);
  const hardest = countedTests(document)
    .filter(({ passed, of }) => passed < of)
    .slice(0, HARDEST_TOLD);
  return [
    `${paint.bold(counts.join(', '))}${mean === null ? '' : `   mean ${mean}, median ${median} of ${points}${basis && ` (${basis})`}`}`,
    ...(hasHistogram ? ['', 'submissions by score', ...histogram.map((bucket) => histogramLine(bucket, most))] : []),
    ...(hardest.length === 0 ? [] : ['', 'hardest tests, with the number of submissions that pass']),
    ...hardest.map(
      ({ id, passed, of, title }) =>
        `  ${String(passed).padStart(String(of).length)} of ${of}  ${id}${shownTitle(id, title) && `  ${paint.dim(title)}`}`,
    ),
    ...waiverLines(document),
    ...reviewLines(document, paint),
  ];
}

function waiverLines(document: ClassDocument): string[] {
  const lines = classWaivers(document).map(({ rule, students }) => {
    const who = students.length === 0 ? 'nobody' : listIds(students);
    return `  ${rule}: ${cut(who, REVIEW_ITEM_CHARS)}`;
  });
  return lines.length === 0
    ? []
    : ['', 'waived rules, with the students who break one in a test that passes', ...lines];
}

/** The row of a submission has the other kinds of review. */
function reviewLines(document: ClassDocument, paint: ChalkInstance): string[] {
  const reviews = groupsOf(openReviews(document).filter(needsReview), ({ id }) => id).flat();
  if (reviews.length === 0) return [];
  const names = new Map(document.submissions.map((grade) => [grade.id, shownPerson(grade)]));
  const lines = reviews.flatMap(({ id, remedy, ...reason }, place) => [
    `  ${cut(id, NAME_CHARS)}: ${cut(reviewWords(reason, (other) => names.get(other) ?? other).join(''), REVIEW_ITEM_CHARS)}`,
    ...(remedy === '' || remedy === reviews[place + 1]?.remedy
      ? []
      : [paint.dim(`    ${cut(remedy, REVIEW_ITEM_CHARS)}`)]),
  ]);
  return [
    '',
    'needs review',
    ...lines,
    ...(reviews.some(({ remedy }) => remedy !== '') ? [paint.dim(HOW_TO_ADJUST)] : []),
  ];
}

function histogramLine({ from, to, count }: ClassSummary['histogram'][number], most: number): string {
  const bar = '#'.repeat(Math.round((count / most) * BAR_CHARS));
  return `  ${String(from).padStart(6)} to ${String(to).padEnd(6)} ${String(count).padStart(4)} ${bar}`.trimEnd();
}

function nameOf({ id, student }: SubmissionGrade): string {
  return cut(student.name === undefined ? id : `${id} ${student.name}`, NAME_CHARS);
}

/** The beginning of a text, on one line and fit for a terminal. */
function cut(text: string, chars: number): string {
  const line = shownLine(text.replaceAll('\n\n', '; '), 2 * chars);
  return line.length <= chars ? line : `${line.slice(0, chars - 1)}…`;
}
