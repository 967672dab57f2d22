import { groupBy } from '../../base/group-by.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import { foldedList, html, type Markup, withCode, withCommas } from '../../report/pages/markup.ts';
import { isReviewed } from '../grades/adjusted-points.ts';
import { type ClassDocument, isAbsent, type SubmissionGrade } from '../grades/class-document.ts';
import {
  HOW_TO_ADJUST,
  isUnfinished,
  needsReview,
  openReviews,
  type Review,
  reviewWords,
} from '../grades/open-reviews.ts';
import { secondLooks } from '../grades/second-looks.ts';
import { scoreNotes } from '../grades/shown-student.ts';
import { classWaivers } from '../grades/waivers.ts';
import { isExcused } from '../people/keys.ts';
import { foldedTable } from './folded-table.ts';
import { type Link, notedScore } from './student-markup.ts';

/** The student's page has the whole text. */
const WHY_CHARS_MAX = 800;

/** The sections of the class's page that list students: what the staff have to decide, and what they have decided. */
export function reviewSections(document: ClassDocument, link: Link): Markup {
  const reviews = openReviews(document);
  const unrun = reviewRows(
    reviews.filter((review) => !needsReview(review)),
    document,
    link,
  );
  return html`${[
    needsALook(reviewRows(reviews.filter(needsReview), document, link), document, link),
    tableSection('unrun', 'Graded, with code that is untouched or does not build', unrun),
    secondLookSection(document, link),
    notesSection(document, link),
    waiversSection(document, link),
  ]}`;
}

/** The submissions that a person has to look at. Those that are still being graded are counted, not listed. */
function needsALook(rows: readonly Markup[], { submissions }: ClassDocument, link: Link): Markup {
  const missing = submissions.filter((grade) => isAbsent(grade) && !isExcused(grade));
  const partly = submissions.filter(({ leftOut }) => leftOut.length > 0);
  const unfinished = submissions.filter(isUnfinished).length;
  const blocks = [
    unfinished > 0 &&
      html`<p>Not all tests have run yet: ${unfinished} of ${submissions.length} submissions have no score until then.</p>`,
    rows.length > 0 &&
      html`${foldedTable('look', ['Submission', 'Score', 'Why, and how to settle it'], rows)}
<p class="note">${withCode(HOW_TO_ADJUST)}</p>`,
    missing.length > 0 &&
      html`<details class="missing"><summary>${missing.length} not handed in: no submission of theirs was found</summary>
<p>${withCommas(missing.map(({ id }) => link(id)))}</p></details>`,
    partly.length > 0 &&
      html`<details class="missing"><summary>${partly.length} with files that were not graded</summary>
<ul>${partly.map(({ id, leftOut }) => html`<li>${link(id)}: ${shownLine(leftOut.join(', '), 300)}</li>`)}</ul></details>`,
  ].filter((block) => block !== false);
  const content = blocks.length > 0 ? blocks : html`<p>No submissions need review.</p>`;
  return html`<section aria-labelledby="look"><h2 id="look">Needs review${rows.length > 0 ? `: ${rows.length}` : ''}</h2>${content}</section>`;
}

/** A row for each student, with all their reviews. */
function reviewRows(reviews: readonly Review[], { submissions }: ClassDocument, link: Link): Markup[] {
  const grades = new Map(submissions.map((grade) => [grade.id, grade]));
  const remediesOf = (own: readonly Review[] = []) => [...new Set(own.map(({ remedy }) => remedy))].filter(Boolean);
  return [...groupBy(reviews, ({ id }) => id)].flatMap(([id, own], place, all) => {
    const grade = grades.get(id);
    const remedies = remediesOf(own);
    const isSettledAsAbove = remedies.length > 0 && remedies.join() === remediesOf(all[place - 1]?.[1]).join();
    const advice = (isSettledAsAbove ? ['settle it as above'] : remedies).map(
      (remedy) => html`<p class="remedy">${withCode(remedy)}</p>`,
    );
    return grade === undefined ? [] : studentRow(grade, link, [...own.map(reasonOf), ...advice]);
  });

  function reasonOf({ what, why, copy }: Review): Markup {
    const [first = '', ...rest] = shownText(why, WHY_CHARS_MAX).split('\n');
    const words = reviewWords({ why: first, ...(copy && { copy }) }, link);
    return html`<p><span class="status ${what.replaceAll(' ', '-')}">${what}</span> ${words}</p>${rest.length === 0 || copy ? undefined : html`<pre>${rest.join('\n')}</pre>`}`;
  }
}

function studentRow(grade: SubmissionGrade, link: Link, paragraphs: readonly Markup[]): Markup {
  return html`<tr><th scope="row">${link(grade.id)}</th><td>${notedScore(grade)}</td><td>${paragraphs}</td></tr>`;
}

/** Undefined if there are no rows. */
function tableSection(id: string, title: string, rows: readonly Markup[], note?: string): Markup | undefined {
  if (rows.length === 0) return undefined;
  return html`<section aria-labelledby="${id}">
<h2 id="${id}">${title}</h2>
${foldedTable('look', [], rows)}${note && html`<p class="note">${note}</p>`}
</section>`;
}

/** The submissions that keep their scores, but that the staff may want to read. */
function secondLookSection({ submissions }: ClassDocument, link: Link): Markup | undefined {
  const rows = submissions.flatMap((grade) => {
    const reasons = secondLooks(grade).map((reason) => html`<p>${shownLine(reason, WHY_CHARS_MAX)}</p>`);
    return reasons.length === 0 ? [] : studentRow(grade, link, reasons);
  });
  return tableSection('second-look', 'Worth a second look', rows, 'These submissions keep their scores.');
}

/** The notes on the scores in full, with the suspicions that an adjustment has answered. Waivers are listed by their rules. */
function notesSection({ submissions, summary }: ClassDocument, link: Link): Markup | undefined {
  const rows = submissions.flatMap((grade) => {
    const lines = scoreNotes(grade).flatMap(({ kind, lines }) => (kind === 'waiver' ? [] : lines));
    if (lines.length === 0) return [];
    const answered = isReviewed(grade) ? summary.suspects.filter(({ id }) => id === grade.id) : [];
    return studentRow(grade, link, [
      ...lines.map((line) => html`<p>${line}</p>`),
      ...answered.map(
        ({ reason, ...more }) => html`<p class="remedy">${reviewWords({ why: reason, ...more }, link)}</p>`,
      ),
    ]);
  });
  return tableSection('adjustments', 'Adjustments, lateness and excuses', rows);
}

/** Whom each waiver has helped. */
function waiversSection(document: ClassDocument, link: Link): Markup | undefined {
  const rows = classWaivers(document).map(({ rule, students }) => {
    const names = students.map(({ id, spared }) => html`${link(id)} (${spared.join(', ')})`);
    return html`<tr><th scope="row"><span class="id">${rule}</span></th><td>${names.length === 0 ? 'nobody' : foldedList(names)}</td></tr>`;
  });
  return tableSection('waivers', 'Waivers', rows, 'These students break a waived rule in a test that passes anyway.');
}
