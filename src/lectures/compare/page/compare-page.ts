import type { Chart } from '../../../report/pages/chart-data.ts';
import { html, type Markup } from '../../../report/pages/markup.ts';
import { renderPage } from '../../../report/pages/render-page.ts';

const TIMES = ['times', 'all in virtual time, from a simulation'] as const;

/** A chart or a drawing, with the question that it answers. */
export type Figure = { question: string; note: string } & ({ chart: Chart } | { drawing: Markup });

export interface ComparePageParts {
  /** The main result, as a sentence. */
  title: string;
  /** The conditions for all systems, each with its name. */
  conditions: readonly (readonly [string, string])[];
  table: Markup;
  /** The first one stands above the table. */
  figures: readonly Figure[];
}

/** Renders a comparison as one HTML file that loads nothing and works from `file://`. */
export function comparePage({ title, conditions, table, figures }: ComparePageParts): string {
  return renderPage({
    title,
    name: 'chart-page',
    data: figures.flatMap((each) => ('chart' in each ? each.chart : [])),
    body: html`<h1>${title}</h1>
<dl class="facts">${[...conditions, TIMES].map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
${figures.slice(0, 1).map(drawFigure)}
${table}
${figures.slice(1).map(drawFigure)}`,
  });
}

function drawFigure(figure: Figure): Markup {
  const { question, note } = figure;
  const picture =
    'chart' in figure
      ? html`<div class="plot"><canvas id="${figure.chart.id}" role="img" aria-label="${question} ${note}"></canvas></div>`
      : figure.drawing;
  return html`<figure><figcaption>${question}<small>${note}</small></figcaption>${picture}</figure>`;
}
