import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { MapReduceCluster } from '../cluster.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { runOnce } from '../properties.ts';

const LOST_REPLIES = 3;

export const lostReply = defineMapReduceTest({
  name: 'mapreduce/lost-reply',
  title: 'a completed task is not rerun when the reply to its report is lost',
  property: runOnce,
  application: 'jobcount',
  mustRunOnce: true,
  isExtra: true,
  faults: ['the coordinator’s reply lost when a worker reports a finished map task, three times'],
  minimumFaults: { cut: 2 * LOST_REPLIES },
  async run({ cluster }) {
    loseReplies(cluster);
    // A worker that gets no answer may believe that the coordinator has ended, and leave.
    cluster.keepWorkers(2);
    await cluster.untilEnded(cluster.coordinator);
  },
});

/** Loses the first reply to a worker after it has finished a map, for the first few maps. */
function loseReplies(cluster: MapReduceCluster): void {
  /** Worker → what lets it hear the coordinator again. */
  const cutOff = new Map<SimNode, () => void>();
  let left = LOST_REPLIES;
  cluster.world.observers.add({
    onObserve(worker, topic) {
      if (topic !== 'map-end' || left === 0 || cutOff.has(worker)) return;
      left--;
      cutOff.set(worker, cluster.cut([cluster.coordinator], [worker]));
    },
    onReply({ from }) {
      cutOff.get(from)?.();
      cutOff.delete(from);
    },
  });
}
