import type { Chart } from '../../../report/pages/chart-data.ts';
import { countText, timeText } from '../figures.ts';
import type { SweepId, SweepPoint, SweptSystem } from '../sweep.ts';
import type { Figure } from './compare-page.ts';
import { labelAmong } from './system-names.ts';
import { TIME_AXIS } from './time-axis.ts';

const ANSWERS = { title: 'answers per second', scale: 'logarithmic' } as const;

type Value = (point: SweepPoint) => number | undefined;

export function sweepCharts(sweep: SweepId, systems: readonly SweptSystem[]): Figure[] {
  const names = systems.map((each) => labelAmong(systems, each));
  const lines = (chart: Pick<Chart, 'id' | 'x' | 'y'>, xOf: Value, yOf: Value): Chart => ({
    ...chart,
    kind: 'lines',
    series: systems.map(({ unit, points }, colour) => {
      const values = points.flatMap((point) => {
        const [x, y] = [xOf(point), yOf(point)];
        return x && y ? { x, y } : [];
      });
      const texts = values.map(({ x, y }) =>
        sweep === 'load'
          ? `${timeText(y)} at ${countText(x)} requests per second`
          : `${countText(y)} answers per second with ${x} ${unit}`,
      );
      return { name: `${names[colour]}${sweep === 'load' ? '' : `, ${unit}`}`, colour, values, texts };
    }),
  });
  if (sweep === 'nodes') {
    const x = { title: 'size (servers, machines or groups)', scale: 'linear' } as const;
    const chart = lines(
      { id: 'scaling', x, y: ANSWERS },
      ({ at }) => at,
      ({ throughputPerS }) => throughputPerS,
    );
    return [
      { question: 'Do more servers answer more requests?', note: 'the same clients keep every size busy', chart },
    ];
  }
  const x = { title: 'offered requests per second', scale: 'logarithmic' } as const;
  const offered: Value = ({ steady }) => steady.offeredPerS;
  const latency = (kind: 'read' | 'write'): Figure & { chart: Chart } => ({
    question: `At which load does a ${kind} become slow?`,
    note: 'median latency; a line ends at the highest load that was tried',
    chart: lines({ id: `${kind}Ms`, x, y: TIME_AXIS }, offered, (point) => point[`${kind}Ms`]?.p50),
  });
  return [latency('read'), latency('write')].filter(({ chart }) =>
    chart.series.some(({ values }) => values.length > 0),
  );
}
