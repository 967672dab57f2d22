import { groupBy, groupsOf } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { html, type Markup } from '../../pages/markup.ts';
import { brokenRule } from '../../report/losses.ts';
import { sumPoints } from '../../verdict/points.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { changeText, lossesOf } from '../grades/lost-points.ts';
import { linkTo } from './needs-a-look.ts';

/** The rules that have failed tests, the one that most students break first. @param hrefs id of a submission → address of its page. */
export function brokenRules(document: ClassDocument, hrefs: ReadonlyMap<string, string>): Markup | undefined {
  const link = linkTo(document, hrefs);
  const losses = document.submissions.flatMap((grade) =>
    lossesOf(grade).flatMap(({ kind, points, tests }) => {
      const failure = tests[0]?.run?.failure;
      const rule = failure && brokenRule(failure);
      return kind === 'error' && rule ? { grade, points, rule } : [];
    }),
  );
  const totalOf = (some: typeof losses) => sumPoints(some.map(({ points }) => points));
  const rules = groupsOf(losses, ({ rule }) => rule.id)
    .map((own) => ({ rule: own[0].rule, points: totalOf(own), students: [...groupBy(own, ({ grade }) => grade)] }))
    .sort((a, b) => b.students.length - a.students.length || b.points - a.points);
  if (rules.length === 0) return undefined;
  const rows = rules.map(({ rule, points, students }) => {
    const names = students.map(
      ([grade, own]) => html`${link(grade.id)} (${changeText({ kind: 'error', points: totalOf(own) }, grade)}) `,
    );
    return html`
<tr><th scope="row"><b>${rule.name}</b>: ${rule.statement} <span class="id">${rule.id}</span></th><td>${students.length}</td><td>${names}</td><td>${showNumber(points, 2)}</td></tr>`;
  });
  return html`<section aria-labelledby="rules">
<h2 id="rules">Broken rules</h2>
<div class="scroll"><table class="rules">
<thead><tr><th scope="col">Rule</th><th scope="col">Students</th><th scope="col">Who</th><th scope="col">Points, before adjustments</th></tr></thead>
<tbody>${rows}
</tbody></table></div>
<p>To make a rule a warning for everybody, add its id to <code>waive</code> in the config, and run <code>labs regrade RUN --recount</code>. A test that cannot continue after that rule still fails.</p>
</section>`;
}
