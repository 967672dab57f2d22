import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { Trail } from '../../trail/trail.ts';
import { stepsOf } from '../obligation.ts';

export function coordinatorOf({ record }: RecordedRun): number {
  return record.nodes.findIndex(({ name }) => name === 'coordinator');
}

/** The last step, up to an event, in which the coordinator is asked whether the job is done. */
export function lastDone({ run, code }: Trail, until: number): RecordedStep | undefined {
  const isDone = (inside: number) => /\bdone$/i.test(code?.code.functions[inside]?.name ?? '');
  return stepsOf(run, coordinatorOf(run), 0, until).findLast((step) =>
    code?.ranIn(step).some(({ statement }) => isDone(statement.function)),
  );
}

/** The ends of the processes that no fault has killed, in the order of time. */
export function exitsOf({ record: { stops, faults } }: RecordedRun): { event: number; node: number }[] {
  return stops.filter(
    ({ event, node }) => !faults.some((fault) => fault.event === event && fault.groups.flat().includes(node)),
  );
}
