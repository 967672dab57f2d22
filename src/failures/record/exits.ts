import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';

/** The ends of the processes that no fault has killed, in the order of time. */
export function exitsOf({ record: { stops, faults } }: RecordedRun): { event: number; node: number }[] {
  return stops.filter(
    ({ event, node }) => !faults.some((fault) => fault.event === event && fault.groups.flat().includes(node)),
  );
}
