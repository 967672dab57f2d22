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
import { known } from '../../base/assert.ts';
import type { Chart, ChartAxis, ChartSeries } from '../chart-data.ts';

ChartJs.register(
  ...[BarController, BarElement, LineController, LineElement, PointElement],
  ...[CategoryScale, LinearScale, LogarithmicScale, Legend, Tooltip],
);
ChartJs.defaults.animation = false;
ChartJs.defaults.maintainAspectRatio = false;
ChartJs.defaults.font.family = getComputedStyle(document.body).fontFamily;
ChartJs.defaults.font.size = Number.parseFloat(getComputedStyle(document.body).fontSize);

/** Colours that can be told apart with any colour vision, on light and dark (after Okabe and Ito). */
const PALETTE = ['#3a7fc1', '#d55e00', '#009e73', '#b07aa1', '#c99700', '#56a4d8', '#8c6d5a', '#7a7f87'];
const POINTS = ['circle', 'rect', 'triangle', 'rectRot', 'star', 'cross', 'crossRot', 'dash'] as const;
/** The room for a bar, for the axis with the legend, and for the text beside the longest bar. */
const BAR_REM = 1.1;
const AXIS_REM = 5;
const TEXT_REM = 4.5;

/** Draws a chart, and redraws it whenever the page changes between light and dark. */
export function drawChart(canvas: HTMLCanvasElement, chart: Chart): void {
  if (chart.labels !== undefined) {
    const rows = Math.max(chart.series.length, ...chart.labels.map(({ length }) => length));
    const heightRem = AXIS_REM + chart.labels.length * (rows + 0.5) * BAR_REM;
    canvas.parentElement?.style.setProperty('height', `${heightRem}rem`);
  }
  let drawn = draw(canvas, chart);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
    drawn.destroy();
    drawn = draw(canvas, chart);
  });
}

function draw(canvas: HTMLCanvasElement, { kind, x, y, labels, series }: Chart): ChartJs {
  const { size = 16 } = ChartJs.defaults.font;
  return new ChartJs(canvas, {
    type: kind === 'bars' ? 'bar' : 'line',
    data: { labels: [...(labels ?? [])], datasets: series.map((each) => datasetOf(each, kind)) },
    options: {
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

function scaleOf({ title, scale }: ChartAxis, values: readonly number[]) {
  const grid = { color: colour('--line') };
  const ticks = { color: colour('--faint'), maxRotation: 0, autoSkipPadding: 12 };
  const isTime = title === 'ms';
  const common = { title: { display: title !== '' && !isTime, text: title, color: colour('--faint') }, grid, ticks };
  if (scale === 'labels')
    return {
      ...common,
      type: 'category',
      grid: { display: false },
      ticks: { color: colour('--ink'), autoSkip: false },
    };
  if (scale === 'linear')
    return { ...common, type: 'linear', beginAtZero: true, ticks: { ...ticks, callback: shortNumber } };
  // Only the powers of ten have room for a label.
  const afterBuildTicks = (axis: Scale) => {
    axis.ticks = axis.ticks.filter(({ value }) => Math.abs(Math.log10(value) - Math.round(Math.log10(value))) < 1e-9);
  };
  // The shortest bar keeps some length.
  const min = 10 ** Math.floor(Math.log10(Math.min(...values.filter(Boolean)) / 1.5));
  const max = 10 ** Math.ceil(Math.log10(Math.max(...values)));
  const callback = isTime ? duration : shortNumber;
  return { ...common, type: 'logarithmic', min, max, afterBuildTicks, ticks: { ...ticks, callback } };
}

function duration(value: number | string): string {
  const ms = Number(value);
  if (ms < 1) return `${shortNumber(ms * 1_000)} µs`;
  return ms < 1_000 ? `${shortNumber(ms)} ms` : `${(ms / 1_000).toLocaleString('en-US')} s`;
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
