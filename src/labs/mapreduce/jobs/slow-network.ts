import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { runOnce } from '../properties.ts';

/** A map takes five seconds, so its report still arrives within ten seconds of the task's being given out. */
const LATENCY_MS = [400, 700] as const;

export const slowNetwork = defineMapReduceTest({
  name: 'mapreduce/slow-network',
  title: 'a completed task is not run again, however slowly its completion is reported',
  property: runOnce,
  application: 'jobcount',
  mustRunOnce: true,
  isExtra: true,
  faults: ['half a second of network latency'],
  minimumFaults: { 'link-quality': 2 },
  async run({ cluster }) {
    cluster.launchSeveral(2);
    const { coordinator, workers } = cluster;
    cluster.changeLinks({ latencyMs: LATENCY_MS }, [coordinator], workers);
    cluster.changeLinks({ latencyMs: LATENCY_MS }, workers, [coordinator]);
  },
});
