import { beyondCourse } from '../../lab-test/checks.ts';
import type { MapReduceCluster } from '../cluster.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { reExecution, stableOutput } from '../properties.ts';
import type { TaskCall } from '../task-log.ts';

/** The task of a silent worker must be given to another one within ten seconds, and as many again. */
const REASSIGNED_MS = 20_000;
const WATCH_MS = 300;
const POLL_MS = 1;

export const straggler = defineMapReduceTest({
  name: 'mapreduce/straggler',
  title: 'a straggler’s task is reassigned, and its late finish does no harm',
  property: stableOutput,
  application: 'wc',
  isExtra: true,
  faults: ['two map tasks and a reduce task stalled until they are reassigned to other workers'],
  async run({ cluster }) {
    const slow = [cluster.launch(['map', 'reduce']), cluster.launch(['map', 'reduce'])];
    for (let i = 0; i < 2; i++) cluster.launch(['reduce']);

    // The first slow worker goes on while another one runs the same map task, the second when nobody needs its map any
    // more.
    await cluster.untilCalls((tasks) => slow.every((worker) => tasks.lastOf(worker) !== undefined));
    const [early, late] = slow.map((worker) => cluster.tasks.lastOf(worker)) as [TaskCall, TaskCall];
    await untilGivenToAnother(cluster, early);
    await cluster.release(early.worker, 'map');
    await untilGivenToAnother(cluster, late);
    await cluster.untilCalls((tasks) => tasks.callsOf('reduce').length > 0);
    await cluster.release(late.worker, 'map');

    const [reduce] = cluster.tasks.callsOf('reduce') as [TaskCall];
    for (const worker of cluster.workers) {
      if (worker !== reduce.worker) await cluster.release(worker, 'reduce');
    }
    await untilGivenToAnother(cluster, reduce);
    await cluster.untilComplete();
    await cluster.release(reduce.worker, 'reduce');
    await expectStable(cluster);
  },
});

async function untilGivenToAnother(
  cluster: MapReduceCluster,
  { kind, name, worker, beginMs }: TaskCall,
): Promise<void> {
  const isGiven = () => cluster.tasks.callsOf(kind, name).some((call) => call.worker !== worker);
  const patienceMs = beginMs + REASSIGNED_MS - cluster.world.nowMs;
  await Promise.race([cluster.tasks.until(isGiven), cluster.elapse(patienceMs)]);
  if (isGiven()) return;
  const isGivenBack = cluster.tasks.callsOf(kind, name).length > 1;
  cluster.fail(reExecution, {
    message: `the ${kind} task of an unresponsive worker was not reassigned`,
    expected: `within ${REASSIGNED_MS / 1000} s another worker starts '${name}'`,
    actual: `only ${worker.spec.name} had it, since ${Math.round(beginMs)} ms${isGivenBack ? ', and was given it again' : ''}`,
    ...(isGivenBack && {
      hint: 'reassign a timed-out task to a different worker: a worker that runs several tasks at once may get its stuck task back',
    }),
  });
}

/** Expects that the finished output stays as it is, whatever the slow worker does now. */
async function expectStable(cluster: MapReduceCluster): Promise<void> {
  for (let waitedMs = 0; waitedMs < WATCH_MS; waitedMs += POLL_MS) {
    beyondCourse(cluster.world, 'advice', () =>
      cluster.output.expectRight('while a slow worker finished a task that was done already', stableOutput),
    );
    await cluster.elapse(POLL_MS);
  }
}
