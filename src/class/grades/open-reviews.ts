import { listIds } from '../../base/first-names.ts';
import { shellWord } from '../../base/shell-word.ts';
import { shownLine } from '../../base/shown-text.ts';
import { WHOLE } from '../record/adjustment-targets.ts';
import { isReviewed, openTests, unadjustedTests } from './adjusted-points.ts';
import { type ClassDocument, type Copy, runsIn, type SubmissionGrade } from './class-document.ts';
import { isOpenStray, strayReview } from './stray-uploads.ts';

/** Something that the staff should look at. Only an `incomplete` submission has no score until then. */
export interface Review {
  id: string;
  what: 'incomplete' | 'build error' | 'untouched' | 'suspect';
  why: string;
  /** Present if the submission resembles others. */
  copy?: Copy;
  /** How to settle it; empty if `why` says so. */
  remedy: string;
}

export const HOW_TO_ADJUST =
  'To adjust points, save a table with the columns id, test, points and reason, and run `labs grade --out RUN --adjustments FILE`.';

const REASON_CHARS_MAX = 60;

const ACCEPT = 'if it is harmless, end this review with an adjustment of 0 points, and leave the column “test” empty';

/** The reviews that no adjustment has ended, the most urgent first. A submission that is still being graded has none. */
export function openReviews({ submissions, summary }: ClassDocument): Review[] {
  const reviewed = new Set(submissions.filter(isReviewed).map(({ id }) => id));
  const graded = submissions.filter(({ status }) => status === 'graded');
  const advisory = (what: Review['what'], id: string, why: string | null | undefined): Review[] =>
    why && !reviewed.has(id) ? [{ id, what, why, remedy: what === 'suspect' ? ACCEPT : '' }] : [];
  return [
    ...submissions
      .filter(isOpenStray)
      .map((grade): Review => ({ id: grade.id, what: 'incomplete', ...strayReview(grade, submissions) })),
    ...submissions
      .filter((grade) => grade.status === 'incomplete' && !grade.isStray && !isUnfinished(grade))
      .map(incomplete),
    ...graded.filter(hasUnbuiltTest).flatMap(({ id, problem }) => advisory('build error', id, problem)),
    ...graded.flatMap(({ id, untouched }) => advisory('untouched', id, untouched)),
    ...summary.suspects.flatMap(({ id, reason, copy }) =>
      advisory('suspect', id, reason).map((review) => ({ ...review, ...(copy && { copy }) })),
    ),
  ];
}

/** The reason for a review, in pieces. Each view names the other students in its own way. */
export function reviewWords<Name>(
  { why, copy }: Pick<Review, 'why' | 'copy'>,
  nameOf: (id: string) => Name,
): (Name | string)[] {
  return copy === undefined ? [why] : copyWords(copy, nameOf);
}

export function copyWords<Name>({ likeness, others, more }: Copy, nameOf: (id: string) => Name): (Name | string)[] {
  const names = others.flatMap(({ id, isEarlierUpload }, place) => [
    place === 0 ? ': ' : ', ',
    nameOf(id),
    isEarlierUpload ? ' (an earlier upload)' : '',
  ]);
  return [likeness, ...names, more > 0 ? `, and ${more} more` : ''];
}

/** The terminal and the class page list these under "needs review". The other kinds only say why a final score is low. */
export function needsReview({ what }: Review): boolean {
  return what === 'incomplete' || what === 'suspect';
}

function hasUnbuiltTest(grade: SubmissionGrade): boolean {
  return grade.problem !== null && unadjustedTests(grade).some(({ status }) => status !== 'passed');
}

function incomplete(grade: SubmissionGrade): Review {
  const { id, question, problem } = grade;
  const open = openTests(grade);
  const [first] = open;
  if (grade.outdatedAdjustments !== undefined)
    return { id, what: 'incomplete', why: question ?? '', remedy: howToRenew(grade) };
  if (question !== undefined || first === undefined) {
    const hasNotRun = runsIn(grade).every(({ status, failure }) => status === 'skipped' || failure?.kind === 'build');
    const remedy = hasNotRun
      ? `remove the cause and repeat the command, or set the score with an adjustment for the test “${WHOLE}”`
      : '';
    return { id, what: 'incomplete', why: question ?? problem ?? '', remedy };
  }
  return {
    id,
    what: 'incomplete',
    why: [`no verdict in ${listIds(open)}`, problem].filter(Boolean).join('; '),
    remedy: `see \`labs verify RUN --student ${shellWord(id)}\`; then remove the cause, or adjust ${open.length > 1 ? 'each test or its part: for ' : ''}${first.id}${open.length > 1 ? ',' : ':'} ${first.points} grants it, and 0 upholds the failure`,
  };
}

/** Names each row that the staff must pass again, because a student's other rows may still hold. */
function howToRenew({ outdatedAdjustments = [], tests, parts }: SubmissionGrade): string {
  const graded = [WHOLE, ...[...tests, ...parts].map(({ id }) => id)];
  const steps = outdatedAdjustments.map(({ target, reason, isOfGroup }) => {
    const row = `the ${isOfGroup ? 'group’s ' : ''}row “${shownLine(reason, REASON_CHARS_MAX)}”`;
    return target && !graded.includes(target.id)
      ? `withdraw ${row} with empty points`
      : `confirm ${row} with a new reason, or withdraw it with empty points`;
  });
  return `in --adjustments, ${steps.join('; ')}`;
}

/** True while some run of a submission is still to come. In a run that has ended, only a missing shard leaves such runs. */
export function isUnfinished(grade: SubmissionGrade): boolean {
  const isOpen = grade.status === 'incomplete' && grade.question === undefined;
  return isOpen && runsIn(grade).some(({ status }) => status === 'skipped');
}
