import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { sequentialEquivalence } from '../properties.ts';

export const wc = defineMapReduceTest({
  name: 'mapreduce/wc',
  title: 'wc test: a word-count job writes the correct output',
  property: sequentialEquivalence,
  application: 'wc',
  async original(tester) {
    tester.cluster.launchSeveral(3);
    await (tester.year === 2020 ? tester.untilAllEnd() : tester.untilCoordinatorEnds());
    tester.expectRightOutput();
  },
  async run({ cluster }) {
    cluster.launchSeveral(3);
  },
});
