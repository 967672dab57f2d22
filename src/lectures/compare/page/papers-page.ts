import { html } from '../../../report/pages/markup.ts';
import { countText } from '../figures.ts';
import { expectedText, type TriedClaim } from '../papers/try-claim.ts';
import { comparePage } from './compare-page.ts';

/** The papers' figures beside ours. */
export function papersPage(claims: readonly TriedClaim[]): string {
  const rows = claims.map((claim) => {
    const { lecture, what, says, source, ours, agrees, why } = claim;
    return html`<tr><th scope="row">${lecture}</th><td class="promise">${what}<small>${says}</small></td><td>${expectedText(claim)}<small>${source}</small></td><td>${countText(ours)}</td>
<td class="promise"><span class="mark ${agrees ? 'ok' : 'skipped'}">${agrees ? 'agrees' : 'differs'}</span>${agrees ? undefined : html`<small>${why}</small>`}</td></tr>`;
  });
  return comparePage({
    title: `Our systems agree with ${claims.filter(({ agrees }) => agrees).length} of ${claims.length} expected figures.`,
    conditions: [],
    table: html`<div class="scroll"><table class="systems">
<thead><tr><th scope="col">lecture</th><th scope="col" class="promise">figure</th><th scope="col">expected</th><th scope="col">ours</th><th scope="col" class="promise">verdict</th></tr></thead>
<tbody>${rows}</tbody></table></div>`,
    figures: [],
  });
}
