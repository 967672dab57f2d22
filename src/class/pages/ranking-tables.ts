import { shownLine } from '../../base/shown-text.ts';
import { showMeasure } from '../../report/measures.ts';
import { html, type Markup } from '../../report/pages/markup.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { rankingsOf } from '../grades/rankings.ts';
import { foldedTable } from './folded-table.ts';
import { type Link, notedScore } from './student-markup.ts';

/** A table for each measure. It has the scores, too, because cheap code may fail other tests. */
export function rankingTables(document: ClassDocument, link: Link): Markup | undefined {
  const tables = rankingsOf(document).map(({ title, isHigherBetter, places }) => {
    const items = places.map(({ rank, grades, measure }) => {
      const ofPlace = html`<td rowspan="${grades.length}">${rank}</td><td rowspan="${grades.length}">${showMeasure(measure)}</td>`;
      return html`${grades.map(
        (grade, member) =>
          html`<tr>${member === 0 ? ofPlace : undefined}<th scope="row">${link(grade.id)}</th><td>${notedScore(grade)}</td></tr>`,
      )}`;
    });
    return html`<h3>${shownLine(title)}</h3>
${foldedTable('ranking', ['Rank', `Mean, ${isHigherBetter ? 'higher' : 'lower'} is better`, 'Submission', 'Score'], items)}`;
  });
  if (tables.length === 0) return undefined;
  return html`<section aria-labelledby="rankings">
<h2 id="rankings">Rankings</h2>
${tables}
<p class="note">A submission is ranked only if it passes the measure’s test with every seed.</p>
</section>`;
}
