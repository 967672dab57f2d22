import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { expectParallelReduces } from '../parallelism.ts';
import { parallelReduces } from '../properties.ts';

export const reduceParallelism = defineMapReduceTest({
  name: 'mapreduce/reduce-parallelism',
  goName: 'ReduceParallel',
  title: 'reduce parallelism test: workers run reduce tasks at the same time',
  property: parallelReduces,
  application: 'rtiming',
  async original(tester) {
    await tester.runTwoWorkers();
    expectParallelReduces(tester.cluster, tester.keys());
  },
  async run({ cluster }) {
    cluster.launchSeveral(2);
  },
  check: ({ cluster }) => expectParallelReduces(cluster),
});
