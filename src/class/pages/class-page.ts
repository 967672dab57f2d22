import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { html, type Markup } from '../../pages/markup.ts';
import { renderPage } from '../../pages/render-page.ts';
import { machineNote } from '../../report/machine-note.ts';
import type { ClassDocument, ClassSummary } from '../grades/class-document.ts';
import { countedTests, hasHistogram } from '../grades/class-figures.ts';
import { classWarnings } from '../grades/class-warnings.ts';
import { shownTitle } from '../grades/shown-title.ts';
import { brokenRules } from './broken-rules.ts';
import { heatMap } from './heat-map.ts';
import { adjustmentsSection, needsALook, secondLookSection } from './needs-a-look.ts';
import { fact, runFacts } from './run-facts.ts';

const HISTOGRAM_WIDTH = 720;
const HISTOGRAM_HEIGHT = 226;
const HISTOGRAM_TOP = 46;
const HISTOGRAM_BOTTOM = 42;
/** The room for the title of the vertical axis. */
const HISTOGRAM_LEFT = 22;

/**
 * The page of the class, for its staff. Everything but the map of tests × submissions works without JavaScript.
 *
 * @param hrefs id of a submission → address of its page, relative to this one.
 */
export function classPage(document: ClassDocument, hrefs: ReadonlyMap<string, string>): string {
  const { run, summary } = document;
  const machine = machineNote(...document.submissions.map(({ report }) => report));
  const waived = [...new Set(document.submissions.flatMap((grade) => grade.waived ?? []))].join(', ');
  const body = html`<header>
<h1>${run.course}</h1>
${tiles(summary, document)}
${runFacts(run, document.submissions, waived ? [fact('Waived rules', waived)] : [])}${machine === undefined ? undefined : html`<p>${machine}</p>`}${classWarnings(document).map((warning) => html`<p><b>Warning:</b> ${warning}</p>`)}
</header>
<main>
${needsALook(document, hrefs)}${secondLookSection(document, hrefs)}${adjustmentsSection(document, hrefs)}
${hasHistogram(summary) ? histogram(summary) : undefined}
<section aria-labelledby="map">
<h2 id="map">Tests × submissions</h2>
<noscript><p>The map needs JavaScript. The pages of the submissions, in the folder <code>submissions</code>, do not.</p></noscript>
<div id="heat-map"></div>
</section>
${brokenRules(document, hrefs)}${passRates(document)}
</main>`;
  return renderPage({
    title: `${run.course} · ${shownLine(run.id)}`,
    name: 'class-page',
    body,
    data: heatMap(document, hrefs),
  });
}

function tiles(
  { submissions, graded, incomplete, missing, mean, median }: ClassSummary,
  document: ClassDocument,
): Markup {
  const points = Math.max(0, ...document.submissions.map((submission) => submission.points));
  const score = (value: number | null) => (value === null ? '–' : showNumber(value, 2));
  const all: readonly (readonly [string, string])[] = [
    ['submissions', showNumber(submissions)],
    ['graded', showNumber(graded)],
    ['incomplete', showNumber(incomplete)],
    ['missing', showNumber(missing)],
    [`mean of ${showNumber(points, 2)}`, score(mean)],
    ['median', score(median)],
  ];
  return html`<ul class="tiles">${all.map(
    ([name, value]) => html`<li class="${name.split(' ')[0]}"><b>${value}</b> ${name}</li>`,
  )}</ul>`;
}

/**
 * The scores of the class, with mean and median. The same figures are in the picture's description for screen readers.
 */
function histogram({ histogram: buckets, mean, median }: ClassSummary): Markup | undefined {
  const most = Math.max(0, ...buckets.map(({ count }) => count));
  const from = buckets[0]?.from ?? 0;
  const to = buckets.at(-1)?.to ?? 0;
  if (most === 0 || to <= from) return undefined;
  const xOf = (points: number) => ((points - from) / (to - from)) * HISTOGRAM_WIDTH;
  const heightOf = (count: number) => (count / most) * (HISTOGRAM_HEIGHT - HISTOGRAM_TOP - HISTOGRAM_BOTTOM);
  const bars = buckets.map(({ from, to, count }) => {
    const x = xOf(from) + 2;
    const width = xOf(to) - xOf(from) - 4;
    const y = HISTOGRAM_HEIGHT - HISTOGRAM_BOTTOM - heightOf(count);
    return html`<rect class="bar" x="${round(x)}" y="${round(y)}" width="${round(width)}" height="${round(heightOf(count))}" rx="2"/>
${count === 0 ? undefined : html`<text class="count" x="${round(x + width / 2)}" y="${round(y - 5)}">${count}</text>`}`;
  });
  const edges = [from, ...buckets.map((bucket) => bucket.to)].map((points) => {
    const anchor = points === from ? 'start' : points === to ? 'end' : 'middle';
    const shown = showNumber(points, 2);
    return html`<text class="edge" x="${round(xOf(points))}" y="${HISTOGRAM_HEIGHT - 24}" text-anchor="${anchor}">${shown}</text>
`;
  });
  const words = buckets.map(({ from, to, count }) => `${from} to ${to}: ${count}`).join('; ');
  return html`<section aria-labelledby="scores">
<h2 id="scores">Scores</h2>
<svg class="histogram" viewBox="${-HISTOGRAM_LEFT} 0 ${HISTOGRAM_LEFT + HISTOGRAM_WIDTH} ${HISTOGRAM_HEIGHT}" role="img" aria-label="Submissions by points. ${words}">
${bars}
<text x="${HISTOGRAM_WIDTH / 2}" y="${HISTOGRAM_HEIGHT - 4}" text-anchor="middle">score in points</text>
<text transform="rotate(-90)" x="${-HISTOGRAM_HEIGHT / 2}" y="-8" text-anchor="middle">submissions</text>
${edges}${mark('median', median, 12)}${mark('mean', mean, 24)}
</svg>
</section>`;

  function mark(name: string, points: number | null, y: number): Markup | undefined {
    if (points === null) return undefined;
    const x = xOf(points);
    const isRight = x > HISTOGRAM_WIDTH / 2;
    return html`<path class="mark" d="M${round(x)} ${y - 8}V${HISTOGRAM_HEIGHT - HISTOGRAM_BOTTOM}"/>
<text class="mark" x="${round(isRight ? x - 5 : x + 5)}" y="${y}" text-anchor="${isRight ? 'end' : 'start'}">${name} ${showNumber(points, 2)}</text>`;
  }
}

function round(length: number): string {
  return String(Math.round(length * 10) / 10);
}

/** The pass rate of each test, hardest first. The table can be sorted by every column. */
function passRates(document: ClassDocument): Markup | undefined {
  const tests = countedTests(document);
  if (tests.length === 0) return undefined;
  return html`<section aria-labelledby="tests">
<h2 id="tests">Tests, hardest first</h2>
<div class="scroll"><table class="sortable rates">
<thead><tr><th scope="col">Test</th><th scope="col" data-sort="number">Submissions that pass</th><th scope="col" class="bar-head" data-sort="none"><span class="hidden">Share</span></th><th scope="col" data-sort="number">Share of submissions</th></tr></thead>
<tbody>${tests.map(({ id, title, passed, of }) => {
    const share = of === 0 ? undefined : passed / of;
    return html`
<tr><th scope="row"><span class="id">${id}</span> <span class="title">${shownTitle(id, title)}</span></th>
<td data-value="${passed}">${passed} of ${of}</td>
<td class="bar">${share === undefined ? undefined : shareBar(share)}</td>
<td data-value="${share ?? -1}">${share === undefined ? '–' : percent(share)}</td></tr>`;
  })}
</tbody></table></div>
</section>`;
}

/** A picture of the share beside figures that say the same. */
function shareBar(share: number): Markup {
  return html`<svg viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true"><rect class="track" width="100" height="8"/><rect class="fill" width="${(100 * share).toFixed(1)}" height="8"/></svg>`;
}

function percent(share: number): string {
  return `${(share * 100).toFixed(0)} %`;
}
