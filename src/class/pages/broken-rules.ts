import { groupBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { html, type Markup } from '../../pages/markup.ts';
import { sumPoints } from '../../verdict/points.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { lostPointsOf, ruleText } from '../grades/lost-points.ts';

/** The rules that have cost the class points, the most costly first. @param hrefs id of a submission → address of its page. */
export function brokenRules({ submissions }: ClassDocument, hrefs: ReadonlyMap<string, string>): Markup | undefined {
  const losses = submissions.flatMap((grade) =>
    lostPointsOf(grade).flatMap(({ points, loss }) => (loss?.rule ? { id: grade.id, points, rule: loss.rule } : [])),
  );
  const totalOf = (some: typeof losses) => sumPoints(some.map(({ points }) => points));
  const rules = [...groupBy(losses, ({ rule }) => rule)].sort(([, a], [, b]) => totalOf(b) - totalOf(a));
  if (rules.length === 0) return undefined;
  const rows = rules.map(([rule, own]) => {
    const students = [...groupBy(own, ({ id }) => id)].map(
      ([id, theirs]) =>
        html`<a href="${hrefs.get(id) ?? ''}"><bdi>${shownLine(id)}</bdi></a> (−${showNumber(totalOf(theirs), 2)}) `,
    );
    return html`
<tr><th scope="row">${ruleText(rule) ?? rule}</th><td>${students}</td><td>${showNumber(totalOf(own), 2)}</td></tr>`;
  });
  return html`<section aria-labelledby="rules">
<h2 id="rules">Broken rules</h2>
<div class="scroll"><table class="rules">
<thead><tr><th scope="col">Rule</th><th scope="col">Students</th><th scope="col">Points</th></tr></thead>
<tbody>${rows}
</tbody></table></div>
<p>To make a rule a warning for everybody, add its id to <code>waive</code> in the config, and run <code>labs regrade RUN --recount</code>. A test that cannot go on after that rule still fails.</p>
</section>`;
}
