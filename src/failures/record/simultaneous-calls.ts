import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';

/** The calls of one method that a node gets at the moment of this one. If they overlap, all begin in the step of the last. */
export function simultaneousCalls(run: RecordedRun, { node, atMs, call }: RecordedStep): RecordedStep[] {
  if (call === undefined) return [];
  return run.record.steps.filter(
    (each) => each.atMs === atMs && each.node === node && each.call?.method === call.method,
  );
}
