import { shownLine } from '../../base/shown-text.ts';
import { html, type Markup } from '../../pages/markup.ts';
import type { ClassDocument, SubmissionGrade } from '../grades/class-document.ts';
import { isUnfinished } from '../grades/is-unfinished.ts';

/**
 * The submissions that a person has to look at. The most urgent come first: incomplete ones, those that did not run,
 * suspects, missing ones. Submissions that are still being graded are counted, not listed.
 */
export function needsALook(document: ClassDocument, hrefs: ReadonlyMap<string, string>): Markup {
  const { submissions } = document;
  const rows = concernsOf(document).map(({ id, what, why }) => row(id, what, why));
  const missing = submissions.filter(({ status }) => status === 'missing');
  const partly = submissions.filter(({ leftOut }) => leftOut.length > 0);
  const unfinished = submissions.filter(isUnfinished).length;
  if (rows.length === 0 && missing.length === 0 && partly.length === 0 && unfinished === 0) {
    return html`<section aria-labelledby="look"><h2 id="look">Needs review</h2><p>No submissions need review.</p></section>`;
  }
  return html`<section aria-labelledby="look">
<h2 id="look">Needs review</h2>
${unfinished === 0 ? undefined : html`<p>Not all tests have run yet: ${unfinished} of ${submissions.length} submissions have no score until then.</p>`}
${
  rows.length === 0
    ? undefined
    : html`<div class="scroll short"><table class="look">
<thead><tr><th scope="col">Submission</th><th scope="col">What</th><th scope="col">Why</th></tr></thead>
<tbody>${rows}
</tbody></table></div>`
}
${
  missing.length === 0
    ? undefined
    : html`<details class="missing"><summary>${missing.length} missing: no submission of theirs was found</summary>
<p>${missing.map(({ id }) => html`${link(id)} `)}</p></details>`
}
${
  partly.length === 0
    ? undefined
    : html`<details class="missing"><summary>${partly.length} with files that were not graded</summary>
<ul>${partly.map(({ id, leftOut }) => html`<li>${link(id)}: ${shownLine(leftOut.join(', '), 300)}</li>`)}</ul></details>`
}
</section>`;

  function row(id: string, what: string, why: string): Markup {
    return html`
<tr><th scope="row">${link(id)}</th><td><span class="status ${what.replaceAll(' ', '-')}">${what}</span></td><td>${shownLine(why, 300)}</td></tr>`;
  }

  function link(id: string): Markup {
    const href = hrefs.get(id);
    return href === undefined
      ? html`<bdi>${shownLine(id)}</bdi>`
      : html`<a href="${href}"><bdi>${shownLine(id)}</bdi></a>`;
  }
}

/** The rows of the table, which `labs ui` shows too. */
export function concernsOf({ submissions, summary }: ClassDocument): { id: string; what: string; why: string }[] {
  return [
    ...submissions
      .filter((one) => one.status === 'incomplete' && !isUnfinished(one))
      .map((one) => ({ id: one.id, what: 'incomplete', why: openTests(one) })),
    ...submissions
      .filter(({ problem, status }) => problem !== null && status === 'graded')
      .map(({ id, problem }) => ({ id, what: 'did not run', why: problem ?? '' })),
    ...summary.suspects.map(({ id, reason }) => ({ id, what: 'suspect', why: reason })),
  ];
}

/** Number of tests without a verdict that are named; the others are counted. */
const OPEN_NAMED_MAX = 5;

function openTests({ tests, problem, question }: SubmissionGrade): string {
  if (question !== undefined) return question;
  const open = tests.filter(({ status }) => status === 'incomplete').map(({ id }) => id);
  const more = open.length > OPEN_NAMED_MAX ? ` and ${open.length - OPEN_NAMED_MAX} more` : '';
  const words = `no verdict${open.length === 0 ? '' : ` in ${open.slice(0, OPEN_NAMED_MAX).join(', ')}${more}`}`;
  return problem === null ? words : `${words}; ${problem}`;
}
