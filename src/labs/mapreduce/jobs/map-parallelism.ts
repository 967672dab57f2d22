import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { expectParallelMaps } from '../parallelism.ts';
import { parallelMaps } from '../properties.ts';

export const mapParallelism = defineMapReduceTest({
  name: 'mapreduce/map-parallelism',
  goName: 'MapParallel',
  title: 'map parallelism test: two workers run map tasks at the same time',
  property: parallelMaps,
  application: 'mtiming',
  async original(tester) {
    await tester.runTwoWorkers();
    expectParallelMaps(tester.cluster, tester.keys());
  },
  async run({ cluster }) {
    cluster.launchSeveral(2);
  },
  check: ({ cluster }) => expectParallelMaps(cluster),
});
