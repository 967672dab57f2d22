import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { stepsOf } from '../obligations/obligation.ts';

/** The step in which the snapshot was made that a server restarts from, or gets from another server. */
export function savingOf(run: RecordedRun, { event, node, installs }: RecordedStep): RecordedStep | undefined {
  const installed = installs?.at(-1)?.snapshot;
  if (installed !== undefined)
    return run.record.steps.find(({ persists }) => persists?.some(({ snapshot }) => snapshot === installed));
  return stepsOf(run, node, 0, event - 1).findLast(({ persists }) =>
    persists?.some(({ snapshot }) => snapshot !== undefined),
  );
}
