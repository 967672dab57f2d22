// For tests that stall a worker until another one has redone its task.

import { isOfLiveness } from '../../testkit/lab-test/hangs.ts';
import type { MapReduceCluster } from './cluster.ts';
import { reExecution } from './contract.ts';
import { REASSIGNED_MS } from './limits.ts';
import { seenTask, type TaskCall } from './task-log.ts';

type Steps = (context: { cluster: MapReduceCluster }) => Promise<void>;

export async function untilReassigned(cluster: MapReduceCluster, call: TaskCall): Promise<void> {
  const patienceMs = call.beginMs + REASSIGNED_MS - cluster.world.nowMs;
  await Promise.race([cluster.tasks.until(() => isReassigned(cluster, call)), cluster.sleep(patienceMs)]);
  if (isReassigned(cluster, call)) return;
  const exit = cluster.processes.endings.findLast(({ exitCode }) => exitCode !== undefined);
  // The coordinator cannot reassign a task if the workers that were free have exited.
  if (exit !== undefined && cluster.coordinator.isAlive && !hasFreeWorker(cluster)) cluster.failForExit(exit);
  failNotReassigned(cluster, call);
}

/** For steps that wait for a task's second run. If they hang, the failure names the stalled task that was never reassigned. */
export function needingReassignment(steps: Steps): Steps {
  return ({ cluster }) =>
    steps({ cluster }).catch((error: unknown) => {
      const stalled = isOfLiveness(error) ? cluster.tasks.neglectedCall : undefined;
      // If a worker has ended, that is the likelier reason for a hang.
      const hasLostWorker = cluster.workers.some(({ isAlive }) => !isAlive);
      if (stalled === undefined || hasLostWorker || isReassigned(cluster, stalled)) throw error;
      failNotReassigned(cluster, stalled);
    });
}

function hasFreeWorker({ workers, tasks }: MapReduceCluster): boolean {
  return workers.some((worker) => worker.isAlive && !tasks.running.some((call) => call.worker === worker));
}

function isReassigned({ tasks }: MapReduceCluster, { kind, name, worker }: TaskCall): boolean {
  return tasks.callsOf(kind, name).some((call) => call.worker !== worker);
}

function failNotReassigned(cluster: MapReduceCluster, call: TaskCall): never {
  return cluster.fail(reExecution, {
    kind: 'not-reassigned',
    stalled: seenTask(call),
    withinMs: REASSIGNED_MS,
    isGivenBack: cluster.tasks.callsOf(call.kind, call.name).length > 1,
    moment: cluster.moment,
  });
}
