import type { Chart, ChartSeries } from '../../pages/chart-data.ts';
import type { ComparedSystem } from '../comparison.ts';
import type { TitledChart } from './compare-page.ts';

/** The charts of a comparison: latencies, throughput, costs, and, with a fault, answers over time. */
export function comparisonCharts(results: readonly ComparedSystem[]): TitledChart[] {
  const labels = results.map(({ id }) => id);
  const bars = (name: string, colour: number, value: (result: ComparedSystem) => number | null): ChartSeries => ({
    name,
    colour,
    values: results.map((result) => value(result) || null),
  });
  const x = { title: '', scale: 'labels' } as const;
  const charts: TitledChart[] = [
    {
      title: 'Latency',
      note: 'of read-only requests and of the others; virtual time, log scale',
      chart: {
        ...{ id: 'latency', kind: 'bars', labels, x, y: { title: 'ms', scale: 'logarithmic' } },
        series: [
          bars('reads, median', 5, ({ readMs }) => readMs?.p50 ?? null),
          bars('reads, 99 %', 0, ({ readMs }) => readMs?.p99 ?? null),
          bars('writes, median', 4, ({ writeMs }) => writeMs?.p50 ?? null),
          bars('writes, 99 %', 1, ({ writeMs }) => writeMs?.p99 ?? null),
        ],
      },
    },
    {
      title: 'Throughput',
      note: 'requests per second of virtual time, logarithmic',
      chart: {
        ...{ id: 'throughput', kind: 'bars', labels, x, y: { title: 'requests per second', scale: 'logarithmic' } },
        series: [bars('requests per second', 2, ({ throughputPerS }) => throughputPerS)],
      },
    },
    {
      title: 'Messages and disk writes',
      note: 'per request, including background traffic',
      chart: {
        ...{ id: 'messages', kind: 'bars', labels, x, y: { title: 'count per request', scale: 'linear' } },
        series: [
          bars('messages', 0, ({ messagesPerOp }) => messagesPerOp),
          bars('disk writes', 6, ({ diskWritesPerOp }) => diskWritesPerOp),
        ],
      },
    },
    {
      title: 'Network bytes per request',
      note: 'per request, including background traffic',
      chart: {
        ...{ id: 'bytes', kind: 'bars', labels, x, y: { title: 'bytes per request', scale: 'linear' } },
        series: [bars('bytes', 3, ({ bytesPerOp }) => bytesPerOp)],
      },
    },
  ];
  const overTime = answersChart(results);
  return overTime === undefined ? charts : [overTime, ...charts];
}

function answersChart(results: readonly ComparedSystem[]): TitledChart | undefined {
  const known = results.flatMap(({ id, answersOverTime }, colour) =>
    answersOverTime === null ? [] : [{ id, colour, ...answersOverTime }],
  );
  const [first] = known;
  if (first === undefined) return undefined;
  const [from, to] = first.faultS;
  const chart: Chart = {
    ...{ id: 'answers', kind: 'lines' },
    x: { title: 'time in seconds (Bitcoin: in hours)', scale: 'linear' },
    y: { title: 'replies, % of offered load', scale: 'linear' },
    band: { from, to, name: 'fault' },
    series: known.map(({ id, colour, stretchS, shares }) => ({
      name: id,
      colour,
      values: shares.map((share, i) => ({ x: (i + 0.5) * stretchS, y: 100 * share })),
    })),
  };
  const note = 'open loop: requests keep arriving; above 100 %, a system is catching up';
  return { title: 'Requests answered over time', note, chart };
}
