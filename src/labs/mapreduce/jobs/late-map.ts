import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import type { MapReduceCluster } from '../cluster.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { sequentialEquivalence } from '../properties.ts';

const SLOW_WORKERS = 3;
/** Reading a file takes at least this long: the slow worker begins to write while another one reads. */
const READING_MS = 1;

export const lateMap = defineMapReduceTest({
  name: 'mapreduce/late-map',
  title: 'a straggler’s map output does not corrupt the files that reduce tasks are reading',
  property: sequentialEquivalence,
  hint: 'a map task that runs a second time rewrites its intermediate files in place while a reduce task reads them; a late report is counted twice',
  application: 'wc',
  isExtra: true,
  faults: ['three map tasks stalled until other workers have redone them and read their output'],
  async run({ cluster }) {
    const slow = Array.from({ length: SLOW_WORKERS }, () => cluster.launch(['map']));
    await cluster.untilCalls((tasks) => slow.every((worker) => tasks.lastOf(worker) !== undefined));
    const released = releaseAtReads(cluster, slow);
    cluster.launchSeveral(SLOW_WORKERS);
    await cluster.untilEnded(cluster.coordinator);
    for (const worker of slow) await cluster.release(worker, 'map');
    await cluster.finish();
    requireMinimum([{ what: 'slow map tasks whose files were read', least: 1, count: released.size }]);
  },
});

/** Lets a slow worker go on when another one reads the files of its map task. @returns the workers that go on. */
function releaseAtReads(cluster: MapReduceCluster, slow: readonly SimNode[]): ReadonlySet<SimNode> {
  const { tasks, files, world } = cluster;
  /** File → the map task that wrote it. */
  const madeBy = new Map<string, string>();
  const released = new Set<SimNode>();
  files.onOperation = (worker, operation, name, second) => {
    const task = tasks.lastOf(worker);
    if (task?.kind === 'map' && operation === 'write') madeBy.set(name, task.name);
    if (task?.kind === 'map' && operation === 'rename') madeBy.set(second, task.name);
    if (operation !== 'read' || tasks.unmapped.length > 0) return;
    const late = slow.find((each) => !released.has(each) && tasks.lastOf(each)?.name === madeBy.get(name));
    if (late === undefined) return;
    released.add(late);
    world.scheduler.scheduleTask(READING_MS, () => void cluster.release(late, 'map'));
  };
  return released;
}
