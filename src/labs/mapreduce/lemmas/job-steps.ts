import { stepsOf } from '../../../failures/obligations/obligation.ts';
import { lastEventOf, type Wait } from '../../../failures/waits/wait.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { FailedJob } from './failed-job.ts';

export function coordinatorOf({ record }: RecordedRun): number {
  return record.nodes.findIndex(({ name }) => name === 'coordinator');
}

/** The last step, up to an event, in which the coordinator is asked whether the job is done. */
export function lastDone({ run, code }: FailedJob, until: number): RecordedStep | undefined {
  const isDone = (inside: number) => /\bdone$/i.test(code?.code.functions[inside]?.name ?? '');
  return stepsOf(run, coordinatorOf(run), 0, until).findLast((step) =>
    code?.ranIn(step).some(({ statement }) => isDone(statement.function)),
  );
}

/** The coordinator of a job that is not finished. */
export function coordinatorWaits(run: RecordedRun): Wait[] {
  const node = coordinatorOf(run);
  if (node < 0 || !run.statusAt(node, Number.POSITIVE_INFINITY).isUp) return [];
  const criteria = [{ event: lastEventOf(run, node), method: 'done' }];
  return [{ node, text: 'has not reported that the job is done', criteria }];
}
