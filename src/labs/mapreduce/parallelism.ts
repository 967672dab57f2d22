import type { TaskKind } from '../../sdk/programs/worker.ts';
import type { MapReduceCluster } from './cluster.ts';
import { parallelMaps, parallelReduces } from './contract.ts';
import type { TaskCall } from './task-log.ts';

/**
 * @param written the keys in the output; absent: all. The course's tester learns of a call only from its output.
 * @throws PropertyViolated unless two workers, which began together, have shared the slow maps of a job.
 */
export function expectParallelMaps(cluster: MapReduceCluster, written?: readonly string[]): void {
  const seen = countMaps(cluster, written);
  if (seen.workers !== 2 || seen.overlapping === 0) cluster.failOrWarn(parallelMaps, seen);
}

/** @throws PropertyViolated unless the output shows maps of two workers, even if these took turns. */
export function expectTwoMappers(cluster: MapReduceCluster, written: readonly string[]): void {
  const seen = countMaps(cluster, written);
  if (seen.workers !== 2) cluster.failOrWarn(parallelMaps, seen);
}

function countMaps(cluster: MapReduceCluster, written?: readonly string[]) {
  const inputs = written?.map((key) => cluster.tasks.inputCalled(key));
  const maps = cluster.tasks.callsOf('map').filter(({ name }) => inputs?.includes(name) ?? true);
  return countCalls(cluster, 'map', maps);
}

/** @throws PropertyViolated unless two workers have shared the slow reduces of a job. */
export function expectParallelReduces(cluster: MapReduceCluster, written?: readonly string[]): void {
  const reduces = cluster.tasks.callsOf('reduce').filter(({ name }) => written?.includes(name) ?? true);
  const seen = countCalls(cluster, 'reduce', reduces);
  if (seen.overlapping < 2) cluster.failOrWarn(parallelReduces, seen);
}

function countCalls({ tasks, world }: MapReduceCluster, task: TaskKind, calls: readonly TaskCall[]) {
  return {
    kind: 'serial-tasks' as const,
    task,
    calls: calls.length,
    overlapping: calls.filter(({ workersBusy }) => workersBusy === 2).length,
    workers: new Set(calls.map(({ worker }) => worker)).size,
    isPartial: calls.length < tasks.callsOf(task).length,
    event: world.event,
  };
}
