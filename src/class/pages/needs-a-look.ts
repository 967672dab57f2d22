import { shownLine, shownText } from '../../base/shown-text.ts';
import { html, type Markup } from '../../pages/markup.ts';
import { adjustmentLines, isReviewed } from '../grades/adjusted-points.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { HOW_TO_ADJUST, isUnfinished, needsReview, openReviews, type Review } from '../grades/open-reviews.ts';
import { secondLooks } from '../grades/second-looks.ts';

/** Makes a student's name a link to their page. */
export type Link = (id: string) => Markup;

/** The student's page has the whole text. */
const WHY_CHARS_MAX = 800;

/** The submissions that a person has to look at. Those that are still being graded are counted, not listed. */
export function needsALook(document: ClassDocument, link: Link): Markup {
  const { submissions } = document;
  const reviews = openReviews(document);
  const rows = reviews.filter(needsReview).map(row);
  const unrun = tableSection(
    'unrun',
    'Graded, with code that is untouched or does not build',
    reviews.filter((review) => !needsReview(review)).map(row),
  );
  const missing = submissions.filter(({ status }) => status === 'missing');
  const partly = submissions.filter(({ leftOut }) => leftOut.length > 0);
  const unfinished = submissions.filter(isUnfinished).length;
  const blocks = [
    unfinished > 0 &&
      html`<p>Not all tests have run yet: ${unfinished} of ${submissions.length} submissions have no score until then.</p>`,
    rows.length > 0 &&
      html`<div class="scroll short"><table class="look">
<thead><tr><th scope="col">Submission</th><th scope="col">What</th><th scope="col">Why, and how to settle it</th></tr></thead>
<tbody>${rows}
</tbody></table></div>
<p class="note">${HOW_TO_ADJUST}</p>`,
    missing.length > 0 &&
      html`<details class="missing"><summary>${missing.length} missing: no submission of theirs was found</summary>
<p>${missing.map(({ id }) => html`${link(id)} `)}</p></details>`,
    partly.length > 0 &&
      html`<details class="missing"><summary>${partly.length} with files that were not graded</summary>
<ul>${partly.map(({ id, leftOut }) => html`<li>${link(id)}: ${shownLine(leftOut.join(', '), 300)}</li>`)}</ul></details>`,
  ].filter((block) => block !== false);
  const content = blocks.length > 0 ? blocks : html`<p>No submissions need review.</p>`;
  return html`<section aria-labelledby="look"><h2 id="look">Needs review</h2>${content}</section>${unrun}`;

  function row({ id, what, why, remedy }: Review): Markup {
    const [first = '', ...rest] = shownText(why, WHY_CHARS_MAX).split('\n');
    return html`
<tr><th scope="row">${link(id)}</th><td><span class="status ${what.replaceAll(' ', '-')}">${what}</span></td>
<td>${first}${rest.length === 0 ? undefined : html`<pre>${rest.join('\n')}</pre>`}${remedy === '' ? undefined : html`<p class="remedy">${remedy}</p>`}</td></tr>`;
  }
}

/** Undefined if there are no rows. */
function tableSection(id: string, title: string, rows: readonly Markup[], note?: string): Markup | undefined {
  if (rows.length === 0) return undefined;
  return html`<section aria-labelledby="${id}">
<h2 id="${id}">${title}</h2>
<div class="scroll short"><table class="look"><tbody>${rows}
</tbody></table></div>${note && html`<p class="note">${note}</p>`}
</section>`;
}

/** The submissions that keep their scores, but that the staff may want to read. */
export function secondLookSection(document: ClassDocument, link: Link): Markup | undefined {
  const rows = document.submissions.flatMap((grade) => {
    const reasons = secondLooks(grade).map((reason) => html`<p>${shownLine(reason, WHY_CHARS_MAX)}</p>`);
    return reasons.length === 0 ? [] : html`<tr><th scope="row">${link(grade.id)}</th><td>${reasons}</td></tr>`;
  });
  return tableSection('second-look', 'Worth a second look', rows, 'These submissions keep their scores.');
}

/** The staff's decisions, each with the suspicions that it has answered. */
export function adjustmentsSection(document: ClassDocument, link: Link): Markup | undefined {
  const rows = document.submissions
    .filter(({ adjustments }) => adjustments)
    .map((grade) => {
      const answered = document.summary.suspects.filter(({ id }) => id === grade.id && isReviewed(grade));
      return html`
<tr><th scope="row">${link(grade.id)}</th><td>${adjustmentLines(grade).map((line) => html`<p>${line}</p>`)}${answered.map(({ reason }) => html`<p class="remedy">${reason}</p>`)}</td></tr>`;
    });
  return tableSection('adjustments', 'Adjustments', rows);
}
