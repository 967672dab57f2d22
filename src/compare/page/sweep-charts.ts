import type { ChartPoint, ChartSeries } from '../../pages/chart-data.ts';
import type { SweepId, SweepPoint, SweptSystem } from '../sweep.ts';
import type { TitledChart } from './compare-page.ts';

const LOG_THROUGHPUT = { title: 'answers per second', scale: 'logarithmic' } as const;
const LOG_MS = { title: 'ms', scale: 'logarithmic' } as const;

type Kind = 'readMs' | 'writeMs';

export function sweepCharts(sweep: SweepId, systems: readonly SweptSystem[]): TitledChart[] {
  return sweep === 'load' ? loadCharts(systems) : nodesCharts(systems);
}

/** Latency over throughput, with a curve for each system. A curve turns upwards at the limit of its system. */
function loadCharts(systems: readonly SweptSystem[]): TitledChart[] {
  const latency = (kind: Kind, title: string): TitledChart => ({
    title,
    note: 'open loop; median, and 99th percentile (dashed); both axes logarithmic',
    chart: {
      ...{ id: kind, kind: 'lines', x: LOG_THROUGHPUT, y: LOG_MS },
      series: systems.flatMap(({ id, points }, colour): ChartSeries[] => [
        { name: id, colour, values: latencyPoints(points, kind, 'p50') },
        { name: `${id}, 99 %`, colour, isDashed: true, values: latencyPoints(points, kind, 'p99') },
      ]),
    },
  });
  return [
    latency('readMs', 'Reads: latency vs. throughput'),
    latency('writeMs', 'Writes: latency vs. throughput'),
    {
      title: 'Offered load vs. throughput',
      note: 'a system at its limit leaves the diagonal; both axes logarithmic',
      chart: {
        ...{ id: 'answered', kind: 'lines', y: LOG_THROUGHPUT },
        x: { title: 'offered load, requests per second', scale: 'logarithmic' },
        series: systems.map(({ id, points }, colour) => ({
          name: id,
          colour,
          values: points.map(({ at, throughputPerS }) => ({ x: at, y: throughputPerS })),
        })),
      },
    },
  ];
}

/**
 * Throughput over the number of servers. In one replicated group, where all servers do the same work, more servers
 * bring nothing.
 */
function nodesCharts(systems: readonly SweptSystem[]): TitledChart[] {
  const named = systems.map((system) => ({ ...system, name: `${system.id}, ${system.unit}` }));
  const x = { title: 'cluster size (servers, machines or groups)', scale: 'linear' } as const;
  const latency = (kind: Kind, title: string): TitledChart => ({
    title,
    note: 'closed loop, the same clients for all sizes; logarithmic',
    chart: {
      ...{ id: kind, kind: 'lines', x, y: LOG_MS },
      series: named.map(({ name, points }, colour) => ({
        name,
        colour,
        values: points.flatMap((point): ChartPoint[] =>
          point[kind] === null ? [] : [{ x: point.at, y: point[kind].p50 }],
        ),
      })),
    },
  });
  return [
    {
      title: 'Throughput vs. cluster size',
      note: 'closed loop, the same clients for all sizes; logarithmic',
      chart: {
        ...{ id: 'scaling', kind: 'lines', x, y: LOG_THROUGHPUT },
        series: named.map(({ name, points }, colour) => ({
          name,
          colour,
          values: points.map(({ at, throughputPerS }) => ({ x: at, y: throughputPerS })),
        })),
      },
    },
    latency('readMs', 'Reads: median latency vs. cluster size'),
    latency('writeMs', 'Writes: median latency vs. cluster size'),
  ];
}

function latencyPoints(points: readonly SweepPoint[], kind: Kind, of: 'p50' | 'p99'): ChartPoint[] {
  return points.flatMap((point) => {
    const times = point[kind];
    return times === null ? [] : [{ x: point.throughputPerS, y: times[of] }];
  });
}
