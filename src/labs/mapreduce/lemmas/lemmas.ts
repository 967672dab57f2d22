import type { Lemmas } from '../../../failures/lemmas.ts';
import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import type { Trial } from '../../../failures/obligations/obligation.ts';
import { type Facts, firstBroken, type Proof, tryProofs } from '../../../failures/obligations/obligation.ts';
import { fileOperationsOf } from '../../../failures/record/file-operations.ts';
import type { Inquiry } from '../../../failures/trail/inquiry.ts';
import {
  atomicOutput,
  cleanOutput,
  exitWhenFinished,
  jobCompletion,
  oneReducePerKey,
  parallelMaps,
  parallelReduces,
  reduceAfterMaps,
  reExecution,
  runOnce,
  sequentialEquivalence,
  stableOutput,
} from '../contract.ts';
import { givesTaskOnce, keepsWorkersBusy, reducesAfterMaps } from './assignments.ts';
import { callsKnownMethods } from './calls.ts';
import { type FailedJob, failedJobOf, touchesInJob } from './failed-job.ts';
import { filesStayIntact, onlyOutputLooksLikeOutput, outputAppearsWhole } from './files.ts';
import { historyOfJob } from './history.ts';
import { jobWaits } from './job-waits.ts';
import { readsEveryMap, reducesKeyOnce } from './keys.ts';
import { endsWhenDone, runsGivenTask } from './order.ts';

/** The tasks that the workers run decide what their files hold, and the files decide what a reduce task writes. */
const INPUT: Proof<FailedJob> = [runsGivenTask, filesStayIntact];
const OUTPUT: Proof<FailedJob> = [...INPUT, reducesKeyOnce, reducesAfterMaps, readsEveryMap, endsWhenDone];
const COMPLETION: Proof<FailedJob> = [...INPUT, endsWhenDone];
/** By the name of a property. */
const PROOFS: Readonly<Record<string, Proof<FailedJob>>> = {
  [sequentialEquivalence.name]: OUTPUT,
  [oneReducePerKey.name]: [onlyOutputLooksLikeOutput, runsGivenTask, reducesKeyOnce, filesStayIntact],
  [atomicOutput.name]: [outputAppearsWhole],
  [cleanOutput.name]: [onlyOutputLooksLikeOutput],
  [stableOutput.name]: [filesStayIntact, outputAppearsWhole, ...OUTPUT],
  [exitWhenFinished.name]: [endsWhenDone],
  [jobCompletion.name]: COMPLETION,
  [reExecution.name]: COMPLETION,
  [reduceAfterMaps.name]: [reducesAfterMaps],
  [runOnce.name]: [runsGivenTask, givesTaskOnce],
  [parallelMaps.name]: [keepsWorkersBusy],
  [parallelReduces.name]: [keepsWorkersBusy],
};

export const lemmas: Lemmas = { inquire, waitsIn: jobWaits };

function inquire(facts: Facts): Inquiry | undefined {
  const job = failedJobOf(facts);
  if (job === undefined) return undefined;
  return {
    broken: () => brokenIn(job),
    // The checker names the tasks that were involved, and does not know that they were right.
    isToldBesideMistake: ({ role }) => role !== 'before',
    isOwnFault: ({ event }) => fileOperationsOf(job.run).some((each) => each.event === event),
    touchesOf: (keyEvents) => touchesInJob(job, keyEvents),
    historyOf: (code, keyEvents) => historyOfJob({ ...job, code, keyEvents }),
    tryAll: () => tryAll(job),
  };
}

function brokenIn(job: FailedJob): readonly KeyEvent[] | undefined {
  const { property, stack } = job.question;
  // A process that crashes or gives up may have been handed the wrong task or files.
  return firstBroken(
    [callsKnownMethods, ...(stack ? [...INPUT, reducesAfterMaps] : []), ...(PROOFS[property] ?? [])],
    job,
  );
}

/** The first and the last key are each taken for the one whose output is wrong. */
function tryAll(job: FailedJob): Trial[] {
  const { run, question } = job;
  const keys = run.record.steps.flatMap(({ observes = [] }) =>
    observes.filter(({ topic }) => topic === 'reduce-begin'),
  );
  const ofKeys = [...keys.slice(0, 1), ...keys.slice(-1)].map(({ value }) => ({
    ...question,
    subject: String(run.value(value)),
  }));
  return [question, ...ofKeys].flatMap((each) =>
    tryProofs({ ...PROOFS, calls: [callsKnownMethods] }, { ...job, question: each }),
  );
}
