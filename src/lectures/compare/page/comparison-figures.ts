import { wrapText } from '../../../base/wrap-text.ts';
import type { Chart, ChartAxis } from '../../../report/pages/chart-data.ts';
import { html } from '../../../report/pages/markup.ts';
import type { ComparedSystem } from '../comparison.ts';
import { messagesText, shareText, timeText } from '../figures.ts';
import type { Figure } from './compare-page.ts';
import { CHAIN_WIDTH, drawChain } from './draw-chain.ts';
import { labelAmong, nameAmong } from './system-names.ts';
import { TIME_AXIS } from './time-axis.ts';

/** Share of answered requests above which a fault has hardly held a system up. */
const UNTOUCHED_SHARE = 0.9;

/** A longer label would leave a phone no room for the bars. */
const LABEL_CHARS = 18;

type Value = (result: ComparedSystem) => number | null | undefined;

/** An axis, and the words for a value on it. */
type Unit = ChartAxis & { text(value: number): string };

const TIME: Unit = { ...TIME_AXIS, text: timeText };
const MESSAGES: Unit = { title: 'messages', scale: 'logarithmic', text: messagesText };
const PERCENT: Unit = { title: '% of the requests', scale: 'linear', text: (percent) => shareText(percent / 100) };

/** The figures of a comparison, the most telling first. A chart needs at least two systems to compare. */
export function comparisonFigures(results: readonly ComparedSystem[]): Figure[] {
  const bars = (id: string, { text, ...x }: Unit, series: Readonly<Record<string, Value>>): Chart | undefined => {
    const shown = results.filter((result) => Object.values(series).some((value) => (value(result) ?? null) !== null));
    if (shown.length < 2) return undefined;
    return {
      id,
      kind: 'bars',
      labels: shown.map((each) => wrapText('', labelAmong(results, each), LABEL_CHARS).split('\n')),
      x,
      y: { title: '', scale: 'labels' },
      series: Object.entries(series).map(([name, value], colour) => {
        const values = shown.map((result) => value(result) ?? null);
        return { name, colour, values, texts: values.map((each) => (each === null ? '' : text(each))) };
      }),
    };
  };
  const isHeldUp = results.some(({ availability }) => (availability ?? 1) <= UNTOUCHED_SHARE);
  const charts = [
    {
      question: 'Are requests answered during the fault?',
      note: 'requests that were sent and answered during the fault, relative to no fault',
      chart: isHeldUp
        ? bars('answers', PERCENT, { answered: ({ availability }) => availability && 100 * availability })
        : undefined,
    },
    {
      question: 'How long until writes succeed again?',
      note: 'until every connected client has made a new write; logarithmic scale',
      chart: bars('recovery', TIME, { recovery: ({ recoveredAfterMs }) => recoveredAfterMs }),
    },
    {
      question: 'How long does a request take?',
      note: 'medians; logarithmic scale',
      chart: bars('latency', TIME, { read: ({ readMs }) => readMs?.p50, write: ({ writeMs }) => writeMs?.p50 }),
    },
    {
      question: 'How many messages does a request cause?',
      note: 'without idle traffic; logarithmic scale',
      chart: bars('messages', MESSAGES, {
        read: ({ costs }) => costs?.read?.messages,
        write: ({ costs }) => costs?.write?.messages,
      }),
    },
  ];
  return [
    ...results.flatMap((result) => chainFigure(result, nameAmong(results, result))),
    ...charts.flatMap(({ chart, ...words }) => (chart ? { ...words, chart } : [])),
  ];
}

function chainFigure({ chain }: ComparedSystem, name: string): Figure[] {
  const parents = chain?.blocks.map(({ parent }) => parent) ?? [];
  if (chain === null || new Set(parents).size === parents.length) return [];
  const { markup, height } = drawChain(chain);
  return [
    {
      question: `Which blocks of ${name} stayed in the chain?`,
      note: 'blocks by height; the upper chain has replaced the red blocks, and +5 stands for five blocks',
      drawing: html`<svg class="scene" viewBox="0 0 ${CHAIN_WIDTH} ${height}">${markup}</svg>`,
    },
  ];
}
