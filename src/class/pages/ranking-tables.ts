import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { showMeasure } from '../../report/measures.ts';
import { html, type Markup } from '../../report/pages/markup.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { rankingsOf } from '../grades/rankings.ts';

/** A table for each measure. It has the scores, too, because cheap code may fail other tests. */
export function rankingTables(document: ClassDocument, link: (id: string) => Markup): Markup | undefined {
  const tables = rankingsOf(document).map(({ title, isHigherBetter, places }) => {
    const rows = places.map(
      ({ rank, grade, measure }) => html`
<tr><td>${rank}</td><th scope="row">${link(grade.id)}</th><td>${showMeasure(measure)}</td><td>${showNumber(grade.earned, 2)} of ${showNumber(grade.points, 2)}</td></tr>`,
    );
    return html`<h3>${shownLine(title)}</h3>
<div class="scroll short"><table class="rules">
<thead><tr><th scope="col">Rank</th><th scope="col">Submission</th><th scope="col">Mean, ${isHigherBetter ? 'higher' : 'lower'} is better</th><th scope="col">Points</th></tr></thead>
<tbody>${rows}
</tbody></table></div>`;
  });
  if (tables.length === 0) return undefined;
  return html`<section aria-labelledby="rankings">
<h2 id="rankings">Rankings</h2>
${tables}
<p class="note">A submission is ranked only if it passes the measure’s test with every seed.</p>
</section>`;
}
