import { beyondCourse } from '../../lab-test/checks.ts';
import type { MapReduceCluster } from '../cluster.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { exitWhenFinished } from '../properties.ts';

export const earlyExit = defineMapReduceTest({
  name: 'mapreduce/early-exit',
  title: 'early exit test: no worker or coordinator exits before the job is finished',
  property: exitWhenFinished,
  application: 'early_exit',
  async original(tester) {
    const { cluster, isScript } = tester;
    cluster.launchSeveral(isScript ? 3 : 4);
    // The script compares the output only with itself, so a job that it has to kill passes.
    if (!(await tester.untilFirstExit())) return;
    const before = tester.lines();
    const first = (await cluster.firstExit()).process.spec.name;
    beyondCourse(cluster.world, 'further check', () => expectNoTaskRunning(cluster, first));
    if (!isScript && !cluster.files.names().some((name) => /^mr-out-\d$/.test(name))) {
      tester.fail('at least one of the files mr-out-0 to mr-out-9', 'none');
    }
    await tester.untilAllEnd();
    if (tester.lines().join('\n') !== before.join('\n')) failChanged(cluster, first);
  },
  async run({ cluster }) {
    cluster.launchSeveral(3);
    const first = (await cluster.firstExit()).process.spec.name;
    expectNoTaskRunning(cluster, first);
    const wasComplete = cluster.output.isComplete;
    await cluster.finish();
    if (!wasComplete) failChanged(cluster, first);
  },
});

function expectNoTaskRunning(cluster: MapReduceCluster, first: string): void {
  const [running] = cluster.tasks.running;
  if (running !== undefined) {
    cluster.fail(exitWhenFinished, {
      message: `${first} exited while a ${running.kind} task was running`,
      expected: 'all tasks are finished when the first process exits',
      actual: `${running.worker.spec.name} was still in its ${running.kind} function for '${running.name}'`,
    });
  }
}

function failChanged(cluster: MapReduceCluster, first: string): never {
  return cluster.fail(exitWhenFinished, {
    message: `output changed after ${first}, the first process to exit, had exited`,
    expected: 'the output is complete when the first process exits',
    actual: 'the output was completed later',
  });
}
