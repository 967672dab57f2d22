import { known } from '../../../base/assert.ts';
import type { MapReduceCluster } from '../cluster.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { reExecution } from '../properties.ts';

export const crash = defineMapReduceTest({
  name: 'mapreduce/crash',
  goName: 'CrashWorker',
  title: 'crash test: the job finishes correctly although workers crash',
  property: reExecution,
  application: 'crash',
  faults: ['a third of all map and reduce calls crash their worker, another third take up to 10 s', 'a worker killed'],
  minimumFaults: { crash: 1 },
  async original(tester) {
    const { cluster, isScript } = tester;
    await crashWorkers(cluster, { hasFourth: isScript });
    await (isScript ? tester.untilAllEnd() : tester.untilCoordinatorEnds());
    tester.expectRightOutput();
  },
  run: ({ cluster }) => crashWorkers(cluster, { hasFourth: true }),
});

/** @param hasFourth the script has a worker that is not replaced, beside the three that are. */
async function crashWorkers(cluster: MapReduceCluster, { hasFourth }: { hasFourth: boolean }): Promise<void> {
  if (hasFourth) cluster.launch();
  cluster.keepWorkers(3);
  // At least one worker must end in the middle of a task, whatever the application's dice say.
  await cluster.untilCalls(({ calls }) => calls.length > 0);
  cluster.crash(known(cluster.tasks.calls[0], 'task that has begun').worker);
}
