// What each job has cost when it last passed in a long run. The file is committed, so that all machines split the jobs alike.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Usage } from './caps.ts';

export interface Cost extends Partial<Usage> {
  cpuS: number;
}

/** By the name of the job. */
export type Costs = ReadonlyMap<string, Cost>;

export const COSTS = '.ci/costs.tsv';

const COLUMNS = ['cpuS', 'memoryMb', 'diskMb'] as const;
/** Stands for the time of a job that has none yet. */
const USUAL_CPU_S = 30;
const SLOWEST_COUNT = 5;

export function parseCosts(text: string): Costs {
  const rows = text.split(/\r?\n/).slice(1).filter(Boolean);
  return new Map(
    rows.map((row) => {
      const [name = '', cpuS, memoryMb, diskMb] = row.split('\t');
      const sampled = { ...(memoryMb && { memoryMb: Number(memoryMb) }), ...(diskMb && { diskMb: Number(diskMb) }) };
      return [name, { cpuS: Number(cpuS), ...sampled }];
    }),
  );
}

/** Stores the cost of one job, and drops those of the jobs that no longer exist. */
export function storeCost(name: string, cost: Cost, allNames: readonly string[]): void {
  const costs = new Map(parseCosts(existsSync(COSTS) ? readFileSync(COSTS, 'utf8') : '')).set(name, cost);
  const rows = allNames.flatMap((each) => {
    const stored = costs.get(each);
    return stored ? [[each, ...COLUMNS.map((column) => stored[column])]] : [];
  });
  writeFileSync(COSTS, [['job', ...COLUMNS], ...rows].map((row) => `${row.join('\t')}\n`).join(''));
}

const cpuOf = ({ name }: { name: string }, costs: Costs): number => costs.get(name)?.cpuS ?? USUAL_CPU_S;

/** Splits jobs into shards of about equal time. Each begins with its slowest jobs, so that no core waits for one in the end. */
export function splitIntoShards<Job extends { name: string }>(
  jobs: readonly Job[],
  costs: Costs,
  count: number,
): Job[][] {
  const shards = Array.from({ length: count }, () => ({ jobs: [] as Job[], cpuS: 0 }));
  for (const job of jobs.toSorted((a, b) => cpuOf(b, costs) - cpuOf(a, costs))) {
    const lightest = shards.reduce((best, each) => (each.cpuS < best.cpuS ? each : best));
    lightest.jobs.push(job);
    lightest.cpuS += cpuOf(job, costs);
  }
  return shards.map((shard) => shard.jobs);
}

/** The lines that name the slowest jobs. */
export function slowestLines(costs: Costs): string[] {
  const slowest = [...costs].sort(([, a], [, b]) => b.cpuS - a.cpuS).slice(0, SLOWEST_COUNT);
  const lines = slowest.map(([name, { cpuS }]) => `${String(cpuS).padStart(6)} s  ${name}`);
  return lines.length === 0 ? [] : ['The slowest jobs, by CPU time:', ...lines];
}
