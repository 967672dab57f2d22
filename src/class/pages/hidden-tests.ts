import { shellWord } from '../../base/shell-word.ts';
import { HIDDEN } from '../../report/hide-tests.ts';
import { foldedList, html, type Markup } from '../../report/pages/markup.ts';
import { type ClassDocument, runsIn } from '../grades/class-document.ts';
import { withheldTests } from '../grades/student-view.ts';

/** The id of the section. The cells of withheld tests lead there, because the students' pages lack these tests. */
export const HIDDEN_TESTS_ANCHOR = 'hidden-tests';

/** The command with which the staff see why a hidden test has failed. No page has the reason. */
export function revealingCommand(id: string): string {
  return `labs verify RUN --student ${shellWord(id)}`;
}

export function hiddenTestsSection({ submissions }: ClassDocument): Markup | undefined {
  const withheld = withheldTests({ submissions });
  const hasFailures = submissions.some((grade) => runsIn(grade).some(({ failure }) => failure?.kind === HIDDEN));
  if (withheld.size === 0 && !hasFailures) return undefined;
  const names = foldedList([...withheld].map((id) => html`<span class="id">${id}</span>`));
  return html`<section aria-labelledby="${HIDDEN_TESTS_ANCHOR}">
<h2 id="${HIDDEN_TESTS_ANCHOR}">Hidden tests</h2>
<p>No page says why a hidden test has failed. To see the reason, run <code>${revealingCommand('ID')}</code>.</p>
${withheld.size === 0 ? undefined : html`<div>The students’ pages leave out the score, and the results of ${names}</div>`}
</section>`;
}
