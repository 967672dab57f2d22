import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { sequentialEquivalence } from '../properties.ts';

export const indexer = defineMapReduceTest({
  name: 'mapreduce/indexer',
  title: 'indexer test: an inverted-index job writes the correct output',
  property: sequentialEquivalence,
  application: 'indexer',
  async original(tester) {
    await tester.runTwoWorkers();
    tester.expectRightOutput();
  },
  async run({ cluster }) {
    cluster.launchSeveral(2);
  },
});
