import { groupsOf, uniqueBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { foldedList, html, type Markup } from '../../report/pages/markup.ts';
import { showScenarioLine } from '../../testkit/lab-test/user-scenario.ts';
import type { ClassDocument } from '../grades/class-document.ts';

/** The lines of a lab that have read students' missing or mistyped fields, the one that most students meet first. */
export function unreadValues({ submissions }: ClassDocument, link: (id: string) => Markup): Markup | undefined {
  const failures = submissions.flatMap(({ id, report }) =>
    report.parts
      .flatMap(({ tests }) => tests)
      .flatMap(({ failure }) =>
        failure?.scenario && ['absent-value', 'mistyped-value'].includes(failure.observed ?? '')
          ? { id, line: showScenarioLine(failure.scenario), message: failure.message }
          : [],
      ),
  );
  const lines = groupsOf(failures, ({ line }) => line)
    .map((own) => ({ ...own[0], students: uniqueBy(own, ({ id }) => id) }))
    .sort((a, b) => b.students.length - a.students.length);
  if (lines.length === 0) return undefined;
  const rows = lines.map(
    ({ line, message, students }) => html`
<tr><th scope="row"><code>${shownLine(line)}</code></th><td>${students.length}</td><td class="who">${foldedList(students.map(({ id }) => link(id)))}</td><td>${shownLine(message)}</td></tr>`,
  );
  return html`<section aria-labelledby="values">
<h2 id="values">Values that the lab could not read</h2>
<div class="scroll"><table class="rules">
<thead><tr><th scope="col">Line of the lab</th><th scope="col">Students</th><th scope="col">Who</th><th scope="col">Example</th></tr></thead>
<tbody>${rows}
</tbody></table></div>
<p>These tests have failed. If the instructions allow such a value, the lab demands too much: change that line, and run <code>labs regrade RUN</code>.</p>
</section>`;
}
