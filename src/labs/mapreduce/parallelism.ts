import { parallelMaps, parallelReduces } from '../../contract/mapreduce.ts';
import type { MapReduceCluster } from './cluster.ts';

/**
 * @param written the keys in the output; absent: all. The course's tester learns of a call only from its output.
 * @throws PropertyViolated unless two workers, which began together, have shared the slow maps of a job.
 */
export function expectParallelMaps(cluster: MapReduceCluster, written?: readonly string[]): void {
  const inputs = written?.map((key) => cluster.tasks.inputCalled(key));
  const maps = cluster.tasks.callsOf('map').filter(({ name }) => inputs?.includes(name) ?? true);
  const workers = new Set(maps.map(({ worker }) => worker));
  const overlapping = maps.filter(({ workersBusy }) => workersBusy === 2);
  if (workers.size === 2 && overlapping.length > 0) return;
  cluster.failOrWarn(parallelMaps, {
    message: 'map workers did not run in parallel',
    expected: 'both workers run map tasks, and at least one of them begins while the other worker runs one',
    actual: `${workers.size} of 2 workers ran map tasks; ${overlapping.length} of ${maps.length} map tasks overlapped with another one`,
  });
}

/** @throws PropertyViolated unless two workers have shared the slow reduces of a job. */
export function expectParallelReduces(cluster: MapReduceCluster, written?: readonly string[]): void {
  const reduces = cluster.tasks.callsOf('reduce').filter(({ name }) => written?.includes(name) ?? true);
  const overlapping = reduces.filter(({ workersBusy }) => workersBusy === 2);
  if (overlapping.length >= 2) return;
  cluster.failOrWarn(parallelReduces, {
    message: 'too few parallel reduces',
    expected: 'at least 2 reduce calls begin while the other worker runs one',
    actual: `${overlapping.length} of ${reduces.length}`,
  });
}
