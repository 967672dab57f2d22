import { known } from '../../../base/assert.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { runOnce } from '../properties.ts';

export const jobCount = defineMapReduceTest({
  name: 'mapreduce/job-count',
  title: 'job count test: without failures, each task runs exactly once',
  property: runOnce,
  application: 'jobcount',
  mustRunOnce: true,
  async original(tester) {
    const { cluster } = tester;
    if (!tester.isScript) cluster.launchSeveral(2);
    const isInTime = await tester.runTwoWorkers();
    if (tester.isScript && isInTime) await tester.runTwoWorkers();
    // The course's application has the one key 'a', and writes the number of map calls after it.
    const lines = tester.keys().filter((key) => key === 'a').length;
    if (lines !== 1) tester.fail('one line for each key', `${lines} lines for the key 'a'`);
    const [maps, files] = [cluster.tasks.callsOf('map').length, cluster.job.texts.length];
    if (maps === files) return;
    cluster.fail(runOnce, {
      message: `the map function was called ${maps} times`,
      expected: `one call for each of the ${files} files`,
      actual: `${maps} calls`,
    });
  },
  async run({ cluster }) {
    // The Go script starts two workers, and two more as soon as the second has left.
    cluster.launchSeveral(2);
    await cluster.untilEnded(known(cluster.workers[1], 'second worker'));
    cluster.launchSeveral(2);
  },
});
