import * as job from '../../../labs/mapreduce/properties.ts';
import { firstOf } from '../mistakes/detector.ts';
import type { StepCheck } from '../trail/trail.ts';
import { earlyEnd, earlyReduce, earlyReport, idleWorker, misreadTask } from './job-order.ts';
import { endlessTask, secondAttempt, unknownMethod } from './repeated-task.ts';
import { changedOutput, spoiledFile, strayFile } from './spoiled-file.ts';
import { keyTwice, unreadFile, wrongLine } from './wrong-key.ts';

/** The order of the tasks decides what their files hold, and the files decide what a reduce task writes. */
const OF_OUTPUT = [earlyReport, misreadTask, spoiledFile, earlyReduce, keyTwice, unreadFile, earlyEnd, wrongLine];
const OF_WAITS = [misreadTask, endlessTask, spoiledFile, earlyEnd];

/** The name of a property → the checks that lead from its violation to a step. */
const CHECKS: Readonly<Record<string, readonly StepCheck[]>> = {
  [job.sequentialEquivalence.name]: OF_OUTPUT,
  [job.oneReducePerKey.name]: [strayFile, ...OF_OUTPUT],
  [job.reduceAfterMaps.name]: [earlyReduce],
  [job.atomicOutput.name]: [changedOutput],
  [job.cleanOutput.name]: [strayFile],
  [job.stableOutput.name]: [spoiledFile, changedOutput, ...OF_OUTPUT],
  [job.exitWhenFinished.name]: [earlyReport, earlyEnd],
  [job.runOnce.name]: [secondAttempt],
  [job.parallelMaps.name]: [idleWorker],
  [job.parallelReduces.name]: [idleWorker],
  [job.jobCompletion.name]: OF_WAITS,
  [job.reExecution.name]: OF_WAITS,
};

/** The steps in which a MapReduce job has gone wrong. One of them is a mistake only if the run proves it. */
export const causesInJob: StepCheck = (trail) =>
  firstOf([unknownMethod, ...(CHECKS[trail.failure.property] ?? [])], (check) => check(trail));
