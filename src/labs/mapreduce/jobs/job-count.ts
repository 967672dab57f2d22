import { known } from '../../../base/assert.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { runOnce } from '../properties.ts';

export const jobCount = defineMapReduceTest({
  name: 'mapreduce/job-count',
  title: 'job count test: without failures, each task runs exactly once',
  property: runOnce,
  application: 'jobcount',
  mustRunOnce: true,
  async run({ cluster }) {
    // The Go script starts two workers, and two more as soon as the second has left.
    cluster.launchSeveral(2);
    await cluster.untilEnded(known(cluster.workers[1], 'second worker'));
    cluster.launchSeveral(2);
  },
});
