import {
  BarController,
  BarElement,
  CategoryScale,
  type ChartDataset,
  Chart as ChartJs,
  Legend,
  LinearScale,
  LineController,
  LineElement,
  LogarithmicScale,
  type Plugin,
  PointElement,
  type Scale,
  Tooltip,
} from 'chart.js';
import { known } from '../../../base/assert.ts';
import type { Chart, ChartAxis, ChartSeries } from '../chart-data.ts';

ChartJs.register(
  ...[BarController, BarElement, LineController, LineElement, PointElement],
  ...[CategoryScale, LinearScale, LogarithmicScale, Legend, Tooltip],
);
ChartJs.defaults.animation = false;
ChartJs.defaults.maintainAspectRatio = false;
ChartJs.defaults.font.family = getComputedStyle(document.body).fontFamily;

/** Colours that can be told apart with any colour vision, on light and dark (after Okabe and Ito). */
const PALETTE = ['#3a7fc1', '#d55e00', '#009e73', '#b07aa1', '#c99700', '#56a4d8', '#8c6d5a', '#7a7f87'];
const POINTS = ['circle', 'rect', 'triangle', 'rectRot', 'star', 'cross', 'crossRot', 'dash'] as const;
/** The room for a bar, for the axis with the legend, and for the text beside the longest bar. */
const BAR_REM = 1.1;
const AXIS_REM = 5;
const TEXT_REM = 4.5;

const POWERS_OF_TEN = Array.from({ length: 19 }, (_, place) => Number(`1e${place - 6}`)).map((value) => ({
  value,
  text: shortNumber(value),
}));

/** The sizes in pixels with which a chart is drawn for paper. The browser scales that picture to the page. */
const PAPER = { width: 680, fontSize: 11, pixelRatio: 3 };
const LINES_REM = 20;

/** Draws a chart, and redraws it for other colours, for another size of the page's letters, and for paper. */
export function drawChart(canvas: HTMLCanvasElement, chart: Chart): void {
  const heightRem = heightRemOf(chart);
  canvas.parentElement?.style.setProperty('--height', `${heightRem}rem`);
  let drawn: ChartJs | undefined;
  let isPaper = false;
  const redraw = () => {
    drawn?.destroy();
    const size = isPaper ? PAPER.fontSize : Number.parseFloat(getComputedStyle(document.body).fontSize);
    ChartJs.defaults.font.size = size;
    // A browser lays out the paper only after the last script has run.
    document.head.style.colorScheme = isPaper ? 'light' : '';
    if (isPaper) Object.assign(canvas, { width: PAPER.width, height: heightRem * size });
    drawn = draw(canvas, chart, isPaper);
  };
  const redrawScreen = () => isPaper || redraw();
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redrawScreen);
  addEventListener('resize', redrawScreen);
  for (const event of ['beforeprint', 'afterprint']) {
    addEventListener(event, () => {
      isPaper = event === 'beforeprint';
      redraw();
    });
  }
  redraw();
}

function heightRemOf({ labels, series }: Chart): number {
  if (labels === undefined) return LINES_REM;
  const rows = Math.max(series.length, ...labels.map(({ length }) => length));
  return AXIS_REM + labels.length * (rows + 0.5) * BAR_REM;
}

function draw(canvas: HTMLCanvasElement, { kind, x, y, labels, series }: Chart, isPaper: boolean): ChartJs {
  const { size = 16 } = ChartJs.defaults.font;
  return new ChartJs(canvas, {
    type: kind === 'bars' ? 'bar' : 'line',
    data: { labels: [...(labels ?? [])], datasets: series.map((each) => datasetOf(each, kind)) },
    options: {
      ...(isPaper && { responsive: false, devicePixelRatio: PAPER.pixelRatio }),
      indexAxis: kind === 'bars' ? 'y' : 'x',
      layout: { padding: kind === 'bars' ? { right: TEXT_REM * size } : { top: size } },
      scales: { x: scaleOf(x, valuesOf(series, 'x')), y: scaleOf(y, valuesOf(series, 'y')) } as never,
      interaction: { ...(kind === 'bars' ? { mode: 'index', axis: 'y' } : { mode: 'nearest' }), intersect: false },
      plugins: {
        legend: {
          display: series.length > 1,
          position: 'bottom',
          labels: { color: colour('--ink'), usePointStyle: kind === 'lines', boxWidth: 12, boxHeight: 12 },
        },
        tooltip: {
          callbacks: {
            title: ([item]) => labels?.[item?.dataIndex ?? 0]?.join(' ') ?? '',
            label: ({ dataset, datasetIndex, dataIndex }) =>
              `${dataset.label}: ${series[datasetIndex]?.texts[dataIndex] || '–'}`,
          },
        },
      },
    },
    plugins: kind === 'bars' ? [textsPlugin(series)] : [],
  });
}

function datasetOf({ name, colour: place, values }: ChartSeries, kind: Chart['kind']): ChartDataset {
  const stroke = known(PALETTE[place % PALETTE.length], 'colour');
  const dataset = { label: name, data: [...values], borderColor: stroke, backgroundColor: stroke };
  if (kind === 'bars') return { ...dataset, borderRadius: 2, maxBarThickness: 64 } as ChartDataset;
  const pointStyle = POINTS[place % POINTS.length];
  return { ...dataset, pointStyle, pointRadius: 4, borderWidth: 2, spanGaps: true } as ChartDataset;
}

function valuesOf(series: readonly ChartSeries[], axis: 'x' | 'y'): number[] {
  return series.flatMap(({ values }) =>
    values.map((value) => (typeof value === 'number' ? value : (value?.[axis] ?? 0))),
  );
}

function scaleOf({ title, scale, ticks: marks }: ChartAxis, values: readonly number[]) {
  const grid = { color: colour('--line') };
  const ticks = { color: colour('--faint'), maxRotation: 0, autoSkipPadding: 12 };
  const common = { title: { display: title !== '', text: title, color: colour('--faint') }, grid, ticks };
  if (scale === 'labels')
    return {
      ...common,
      type: 'category',
      grid: { display: false },
      ticks: { color: colour('--ink'), autoSkip: false },
    };
  if (scale === 'linear')
    return { ...common, type: 'linear', beginAtZero: true, ticks: { ...ticks, callback: shortNumber } };
  const all = marks ?? POWERS_OF_TEN;
  // The shortest bar keeps some length.
  const least = Math.min(...values.filter(Boolean)) / 1.5;
  const most = Math.max(...values);
  const min = all.findLast(({ value }) => value <= least)?.value ?? least;
  const max = all.find(({ value }) => value >= most)?.value ?? most;
  const shown = all.filter(({ value }) => value >= min && value <= max);
  const afterBuildTicks = (axis: Scale) => {
    axis.ticks = shown.map(({ value }) => ({ value }));
  };
  const callback = (at: number) => shown.find(({ value }) => value === at)?.text;
  return { ...common, type: 'logarithmic', min, max, afterBuildTicks, ticks: { ...ticks, callback } };
}

function shortNumber(value: number | string): string {
  return Number(value).toLocaleString('en-US', { notation: 'compact', maximumSignificantDigits: 4 });
}

/** Writes its value beside each bar, because nobody can point at a projected chart. */
function textsPlugin(series: readonly ChartSeries[]): Plugin {
  return {
    id: 'texts',
    afterDatasetsDraw(chart) {
      const { ctx, chartArea } = chart;
      const { size = 16, family } = ChartJs.defaults.font;
      const bars = series.flatMap(({ texts }, place) =>
        chart.isDatasetVisible(place)
          ? chart.getDatasetMeta(place).data.map((bar, i) => ({ bar, text: texts[i] ?? '' }))
          : [],
      );
      ctx.save();
      ctx.font = `${0.9 * size}px ${family}`;
      ctx.fillStyle = colour('--ink');
      ctx.textAlign = 'left';
      ctx.textBaseline = 'middle';
      for (const { bar, text } of bars) ctx.fillText(text, Math.max(bar.x || 0, chartArea.left) + 5, bar.y);
      ctx.restore();
    },
  };
}

/** A canvas cannot resolve `light-dark()`, so an element that is never shown does it. */
function colour(property: string): string {
  document.head.style.color = `var(${property})`;
  return getComputedStyle(document.head).color;
}
