import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { timeText } from '../compare/figures.ts';
import { plain } from '../scene/call-words.ts';
import type { Stage } from '../stage.ts';

export function driverOf(stage: Stage): SimNode {
  return stage.node('driver');
}

/** Runs a program, and returns its result with its time, ms. The picture shows the last program that has run. */
export async function run<T>(stage: Stage, program: string, input: object): Promise<{ result: T; ms: number }> {
  const workers = Object.fromEntries(stage.running('worker').map((worker, i) => [`W${i + 1}`, worker]));
  stage.name({ driver: driverOf(stage), ...workers, GFS: stage.running('coordinator', 'chunkserver') });
  // The state of GFS’s servers.
  stage.leaveOut(/^GFS: /);
  stage.begin();
  const startMs = stage.world.nowMs;
  const result = await stage.call<T>(driverOf(stage), 'submit', program, input);
  const ms = stage.world.nowMs - startMs;
  stage.note(`after ${timeText(ms)}: ${plain(result)}`);
  return { result: result as T, ms };
}

/** Number of tasks that workers have done. */
export async function tasksOf(stage: Stage): Promise<number> {
  return (await stage.call<number>(driverOf(stage), 'tasks')) ?? 0;
}

/** The lecture’s input file `in`, in two partitions. */
export async function linksIn(stage: Stage): Promise<string[]> {
  const partitions = [
    ['u1 u3', 'u1 u1', 'u2 u3'],
    ['u2 u2', 'u3 u1'],
  ];
  return (await stage.call<string[]>(driverOf(stage), 'put', 'in', partitions)) ?? [];
}

/** Points on both sides of a line, in eight partitions. */
export async function pointsIn(stage: Stage): Promise<string[]> {
  const partitions = Array.from({ length: 8 }, (_, i) =>
    Array.from({ length: 30 }, (_, j) => ({ x: [(i * 7 + j) % 10, (i + j * 3) % 10], y: (i + j) % 2 === 0 ? 1 : -1 })),
  );
  return (await stage.call<string[]>(driverOf(stage), 'put', 'points', partitions)) ?? [];
}

/** A text in which every word occurs eight times. */
export const LINES = Array.from({ length: 8 }, () => 'all of it is lost and found again');

/** Sums up how often words were counted. */
export function counted(counts: Readonly<Record<string, number>>): string {
  return `${Object.values(counts).reduce((sum, count) => sum + count, 0)} of 64 words`;
}
