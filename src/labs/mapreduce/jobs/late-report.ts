import { isBeforeEdition } from '../../lab-test/edition.ts';
import type { MapReduceCluster } from '../cluster.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { sequentialEquivalence } from '../properties.ts';

const WORKERS = 3;
/** A slow worker that goes on has reported its task after this time. */
const REPORTED_MS = 1_000;
/** The coordinator has given the task of a silent worker to another one by then. */
const SILENCE_MS = 20_000;

export const lateReport = defineMapReduceTest({
  name: 'mapreduce/late-report',
  title: 'a straggler’s late report of a map task does not complete a reduce task',
  property: sequentialEquivalence,
  hint: 'a late report of a map task is taken for that of the reduce task with the same number; a task that is reported twice is counted twice',
  application: 'wc',
  isExtra: true,
  faults: [
    'three map tasks stalled until other workers have redone them and started to reduce',
    'a worker’s completion report for the last reduce task lost',
  ],
  async run({ cluster }) {
    if (!isBeforeEdition(2, cluster.world.variation)) loseLastReport(cluster);
    const launchHeld = async (holds: readonly ('map' | 'reduce')[]) => {
      const workers = Array.from({ length: WORKERS }, () => cluster.launch(holds));
      await cluster.untilCalls((tasks) => workers.every((worker) => tasks.lastOf(worker) !== undefined));
      return workers;
    };
    // The slow workers get the later map tasks: reduce tasks of the same numbers are still to be given out when these
    // are reported.
    const others = await launchHeld(['map', 'reduce']);
    const slow = await launchHeld(['map']);
    for (const worker of others) await cluster.release(worker, 'map');
    await cluster.untilCalls((tasks) => others.every((worker) => tasks.lastOf(worker)?.kind === 'reduce'));
    for (const worker of slow) await cluster.release(worker, 'map');
    await cluster.elapse(REPORTED_MS);
    for (const worker of others) await cluster.release(worker, 'reduce');
  },
});

/** Cuts off the worker that reduces the last key. It finishes its task, and another worker has to do the same again. */
function loseLastReport(cluster: MapReduceCluster): void {
  const { world, coordinator, output } = cluster;
  let left = output.expected.length;
  world.observers.add({
    onObserve(worker, topic) {
      if (topic !== 'reduce-end' || --left !== 0) return;
      world.scheduler.scheduleTask(SILENCE_MS, cluster.cut([worker], [coordinator]));
      world.scheduler.scheduleTask(0, () => cluster.keepWorkers(1));
    },
  });
}
