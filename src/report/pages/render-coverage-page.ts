import { countReached, type FileCoverage } from '../../failures/own-code/coverage.ts';
import { html, type Markup } from './markup.ts';
import { renderPage } from './render-page.ts';

export interface CoveragePage {
  title: string;
  /** Empty: there is none. */
  caveat: string;
  files: readonly FileCoverage[];
}

/** The student's files, with the lines marked that no test has reached. */
export function renderCoveragePage({ title, caveat, files }: CoveragePage): string {
  const body = html`<header><h1>${title}</h1>
<p class="note">Lines with a red mark never ran. ${caveat}</p>
<button type="button" id="next">Next line that never ran</button></header>
${files.map(listingOf)}`;
  return renderPage({ title, name: 'coverage-page', body });
}

function listingOf(coverage: FileCoverage): Markup {
  const { file, lines, reached } = coverage;
  const missed = reached.size - countReached(coverage);
  const lookOf = (line: number) => (reached.has(line) ? (reached.get(line) ? 'reached' : 'unreached') : '');
  return html`<details ${missed > 0 && missed < reached.size ? html`open` : ''}>
<summary><code>${file}</code> <span class="note">${missed} of ${reached.size} lines never ran</span></summary>
<ol>${lines.map((text, place) => html`<li class="${lookOf(place + 1)}">${text}</li>`)}</ol>
</details>`;
}
