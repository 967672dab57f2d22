import { groupBy, groupsOf } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { brokenRule } from '../../report/losses.ts';
import { machineNote } from '../../report/machine-note.ts';
import { foldedList, html, type Markup, withCode } from '../../report/pages/markup.ts';
import { renderPage } from '../../report/pages/render-page.ts';
import { sumPoints } from '../../runner/verdict/points.ts';
import { changeText, lossesOf } from '../grades/adjusted-points.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { type ClassFigures, classFigures, countedNoun, countedTests } from '../grades/class-figures.ts';
import { classWarnings } from '../grades/class-warnings.ts';
import { shownTitle } from '../grades/shown-title.ts';
import { withheldTests } from '../grades/student-view.ts';
import { classWaivers } from '../grades/waivers.ts';
import { heatMap } from './heat-map.ts';
import { hiddenTestsSection } from './hidden-tests.ts';
import { rankingTables } from './ranking-tables.ts';
import { reviewSections } from './review-sections.ts';
import { fact, runFacts } from './run-facts.ts';
import { type Link, linkTo } from './student-markup.ts';
import { unreadValues } from './unread-values.ts';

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
  const { run } = document;
  const figures = classFigures(document);
  const machine = machineNote(...document.submissions.map(({ report }) => report));
  const waived = classWaivers(document)
    .map(({ rule }) => rule)
    .join(', ');
  const link = linkTo(document, hrefs);
  const body = html`<header>
<h1>${run.course}</h1>
${tiles(document, figures)}
${runFacts(run, document.submissions, waived ? [fact('Waived rules', waived)] : [])}${machine === undefined ? undefined : html`<p>${machine}</p>`}${classWarnings(document).map((warning) => html`<p><b>Warning:</b> ${withCode(warning)}</p>`)}
</header>
<main>
${reviewSections(document, link)}
${figures.hasHistogram ? histogram(figures) : undefined}
<section aria-labelledby="map">
<h2 id="map">Tests × submissions</h2>
<noscript><p>The map needs JavaScript. The pages of the submissions, in the folder <code>submissions</code>, do not.</p></noscript>
<div id="heat-map"></div>
</section>
${hiddenTestsSection(document)}${brokenRules(document, link)}${unreadValues(document, link)}${passRates(document)}${rankingTables(document, link)}
</main>`;
  return renderPage({
    title: `${run.course} · ${shownLine(run.id)}`,
    name: 'class-page',
    body,
    data: heatMap(document, hrefs),
  });
}

function tiles(
  document: ClassDocument,
  { graded, incomplete, missing, excused, mean, median, basis }: ClassFigures,
): Markup {
  const { submissions } = document;
  const points = Math.max(0, ...submissions.map((submission) => submission.points));
  const score = (value: number | null) => (value === null ? '–' : showNumber(value, 2));
  const all: readonly (readonly [string, string])[] = [
    [countedNoun(document), showNumber(submissions.length)],
    ['graded', showNumber(graded)],
    ['incomplete', showNumber(incomplete)],
    [submissions.some((grade) => grade.isAbsent) ? 'not handed in, no score' : 'not handed in', showNumber(missing)],
    ...(excused > 0 ? [['excused', showNumber(excused)] as const] : []),
    [`mean of ${showNumber(points, 2)}`, score(mean)],
    ['median', score(median)],
  ];
  return html`<ul class="tiles">${all.map(([name, value]) => html`<li><b>${value}</b> ${name}</li>`)}</ul>${basis && mean !== null ? html`<p class="note">Mean and median: ${basis}.</p>` : undefined}`;
}

/**
 * The scores of the class, with mean and median. The same figures are in the picture's description for screen readers.
 */
function histogram({ histogram: buckets, mean, median }: ClassFigures): Markup | undefined {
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
  const withheld = withheldTests(document);
  return html`<section aria-labelledby="tests">
<h2 id="tests">Tests, hardest first</h2>
<div class="scroll"><table class="sortable rates">
<thead><tr><th scope="col">Test</th><th scope="col" data-sort="number">Submissions that pass</th><th scope="col" class="bar-head" data-sort="none"><span class="hidden">Share</span></th><th scope="col" data-sort="number">Share of submissions</th></tr></thead>
<tbody>${tests.map(({ id, title, passed, of }) => {
    const share = of === 0 ? undefined : passed / of;
    return html`
<tr><th scope="row"><span class="id">${id}</span> <span class="title">${shownTitle(id, title)}</span>${withheld.has(id) ? html` <span class="status">hidden from students</span>` : undefined}</th>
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

/** The rules that have failed tests, the one that most students break first. */
function brokenRules(document: ClassDocument, link: Link): Markup | undefined {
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
      ([grade, own]) => html`${link(grade.id)} (${changeText({ kind: 'error', points: totalOf(own) }, grade)})`,
    );
    return html`
<tr><th scope="row"><b>${rule.name}</b>: ${rule.statement} <span class="id">${rule.id}</span></th><td>${students.length}</td><td class="who">${foldedList(names)}</td><td>${showNumber(points, 2)}</td></tr>`;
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
