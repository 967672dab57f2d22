import { showNumber } from '../../base/show-number.ts';
import { markOfScore, scoreText, shortMark } from '../../report/mark.ts';
import { html, type Markup } from '../../report/pages/markup.ts';
import { renderPage } from '../../report/pages/render-page.ts';
import { foldedTable } from '../pages/folded-table.ts';
import { pageNames } from '../pages/page-names.ts';
import { groupMarkup } from '../pages/student-markup.ts';
import { shownPerson } from '../people/keys.ts';
import { lastingGroup, type TermDocument, type TermMark, type TermRow } from './term-document.ts';

/**
 * The page of a term, for its staff: the open questions, and every student's marks and late days.
 *
 * @param termHref address of the term's folder, relative to the page.
 */
export function termPage({ course, assignments, students }: TermDocument, termHref: string): string {
  const reports = assignments.map(({ id }, i) => ({
    href: `${termHref}/${id}/report`,
    names: pageNames(students.flatMap(({ marks }) => marks[i]?.id ?? [])),
  }));
  const hrefOf = (mark: TermMark, i: number) => `${reports[i]?.href}/submissions/${reports[i]?.names.get(mark.id)}`;
  const open = students.flatMap((row) =>
    row.marks.flatMap((mark, i) =>
      mark?.status === 'incomplete'
        ? html`<tr><th scope="row"><a href="${hrefOf(mark, i)}"><bdi>${shownPerson(row)}</bdi></a>${groupMarkup(mark.group)}</th><td>${assignments[i]?.id}</td><td>${mark.note || 'Not all tests have a verdict.'}</td></tr>`
        : [],
    ),
  );
  const heads = assignments.map(
    ({ title, points }) =>
      html`<th scope="col" data-sort="number"><bdi>${title}</bdi>${points === null ? undefined : ` (${points})`}</th>`,
  );
  const body = html`<header>
<h1>${course}</h1>
<dl class="facts">${assignments.map(
    ({ title, deadline, points }, i) =>
      html`<div><dt><bdi>${title}</bdi></dt><dd>${deadline}, ${points === null ? 'not graded yet' : html`<a href="${reports[i]?.href}/index.html">report</a>`}</dd></div>`,
  )}</dl>
</header>
<main>
<section aria-labelledby="look">
<h2 id="look">Needs review</h2>
${open.length === 0 ? html`<p>No grades need review.</p>` : foldedTable('look', ['Student', 'Assignment', 'Reason'], open)}
</section>
<section aria-labelledby="marks">
<h2 id="marks">Grades</h2>
<p class="note">Late days are spent from left to right. A missing submission adds nothing to the total.</p>
<div class="scroll"><table class="sortable rates">
<thead><tr><th scope="col">Student</th>${heads}<th scope="col" data-sort="number">Total</th><th scope="col" data-sort="number">Late days</th></tr></thead>
<tbody>${students.map((row) => studentRow(row, hrefOf))}</tbody></table></div>
</section>
</main>`;
  // The script of a class's page sorts the table. It expects data for a map, which this page does not have.
  return renderPage({ title: `${course} · grades of all assignments`, name: 'class-page', body, data: null });
}

function studentRow(row: TermRow, hrefOf: (mark: TermMark, i: number) => string): Markup {
  const { marks, score, points, lateDaysUsed } = row;
  const group = lastingGroup(row);
  const cells = marks.map((mark, i) => {
    if (mark === null) return html`<td data-value="-1">–</td>`;
    const days = mark.lateDaysUsed === 1 ? '1 late day' : `${showNumber(mark.lateDaysUsed)} late days`;
    const labels = [...(mark.labels ?? []), ...(mark.status === 'graded' && mark.lateDaysUsed > 0 ? [days] : [])];
    const notes = labels.map((label) => html` <small class="noted" title="${mark.note}">${label}</small>`);
    return html`<td data-value="${mark.score ?? -1}"><a href="${hrefOf(mark, i)}">${mark.score === null ? mark.status : scoreText(mark.score, mark.bonus)}</a>${notes}${group === undefined ? groupMarkup(mark.group) : undefined}</td>`;
  });
  return html`
<tr><th scope="row"><bdi>${shownPerson(row)}</bdi>${groupMarkup(group)}</th>${cells}<td data-value="${score ?? -1}">${score === null ? 'incomplete' : shortMark(markOfScore(score, points, row.bonus))}</td><td data-value="${lateDaysUsed ?? -1}">${lateDaysUsed ?? '?'}</td></tr>`;
}
