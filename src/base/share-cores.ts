import { availableParallelism } from 'node:os';

/**
 * The ways in which a job uses this machine. `computing`: its result is the same on busy cores. `timed`: the real clock
 * decides it. `timed-alone`: it may also use fixed ports and paths.
 */
export type CoreUse = 'computing' | 'timed' | 'timed-alone';

/** The number of jobs of a kind that may run together. Those of different kinds never do. */
const TOGETHER: Readonly<Record<CoreUse, number>> = {
  computing: Number.POSITIVE_INFINITY,
  timed: 1 + Math.floor(availableParallelism() / 2),
  'timed-alone': 1,
};

let builds = 0;
const running: CoreUse[] = [];
const waiting: { use: CoreUse; begin(): void }[] = [];

/** Runs a job when those before it in this process allow that. The job must not wait for another such job. */
export async function shareCores<Result>(use: CoreUse, job: () => Promise<Result>): Promise<Result> {
  if (waiting.length === 0 && fits(use)) running.push(use);
  else await new Promise<void>((begin) => waiting.push({ use, begin }));
  try {
    return await job();
  } finally {
    running.pop();
    for (let next = waiting[0]; next !== undefined && fits(next.use); next = waiting[0]) {
      waiting.shift();
      running.push(next.use);
      next.begin();
    }
  }
}

/** The same for a build, which counts towards no limit of CPU time. */
export async function whileBuilding<Result>(job: () => Promise<Result>): Promise<Result> {
  builds++;
  return shareCores('computing', job).finally(() => builds--);
}

export function isBuilding(): boolean {
  return builds > 0;
}

function fits(use: CoreUse): boolean {
  return (running[0] ?? use) === use && running.length < TOGETHER[use];
}
