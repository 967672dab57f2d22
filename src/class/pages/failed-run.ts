import { html, type Markup } from '../../pages/markup.ts';
import type { FailureReport } from '../../report/document.ts';
import { type FailureRowName, failureRows } from '../../report/failure-rows.ts';
import { type NamedRun, STATUS_WORDS } from './test-runs.ts';

const ROW_TITLES: Readonly<Record<FailureRowName, string>> = {
  property: 'Property',
  expected: 'Expected',
  actual: 'Actual',
  conditions: 'Conditions',
  where: 'Where',
  noticed: 'Noticed',
  replay: 'Replay',
  layer: 'Layer',
  hint: 'Hint',
};

/**
 * A run that did not pass: its message, and folded below it the text that `labs test` would print, in the same order.
 */
export function failedRun({ run, name, isHeldOut }: NamedRun, anchor: string, isOpen: boolean): Markup {
  const head = html`<span class="mark ${run.status}">${STATUS_WORDS[run.status]}</span> <span class="seed">${name}</span>`;
  if (run.failure === null) return html`<p class="run" id="${anchor}">${head}</p>`;
  const rows = failureRows(run.failure).map(
    ([row, value]) => html`<div class="row-${row}"><dt>${ROW_TITLES[row]}</dt>
<dd>${row === 'replay' ? replayLine(run.failure, isHeldOut) : value}</dd></div>`,
  );
  return html`<details class="run" id="${anchor}"${isOpen ? OPEN : undefined}>
<summary>${head} <bdi class="message">${run.failure.message}</bdi></summary>
<dl class="failure">${rows}</dl>
</details>`;
}

const OPEN = html` open`;

function replayLine(failure: FailureReport | null, isHeldOut: boolean): Markup {
  // The command to replay would reveal the seed.
  if (isHeldOut) return html`<em>This seed is held out; the course staff can replay it.</em>`;
  const replay = failure?.replay ?? '';
  // The page of a run has a hundred kilobytes and more: who wants to see one makes it.
  const see = replay.replace(/^labs replay/, 'labs explain');
  return html`<code class="copy">${replay}</code><br><code class="copy">${see} --html run.html</code> shows the run on a page`;
}
