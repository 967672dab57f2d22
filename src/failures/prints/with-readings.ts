/**
 * A traced process counts the marks that it passes, whether or not it is recorded. So a replay with probes needs no record of its
 * own: the count at each reading leads to a step of the first record.
 */

import { groupBy } from '../../base/group-by.ts';
import { lastPosition } from '../../base/last-position.ts';
import { READING_LEVEL } from '../../harness/nodes/variables/reading.ts';
import type { LooseReading, RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';

/** A traced record with the readings of a replay among its prints. */
export function withReadings(record: RunRecord, readings: readonly LooseReading[]): RunRecord {
  const byEvent = groupBy(readings, (reading) => eventOf(record, reading));
  const steps = record.steps.map((step) => {
    const added = byEvent.get(step.event)?.map(({ text }) => ({ level: READING_LEVEL, text }));
    return added ? { ...step, prints: [...(step.prints ?? []), ...added] } : step;
  });
  return { ...record, steps };
}

/** A probe comes just before its statement's mark, unless it reads what the statement has left. */
function eventOf({ code, steps }: RunRecord, { process, goroutine, marks, atMs }: LooseReading): number | undefined {
  const turns = code?.turns?.[process] ?? [];
  for (const mark of [marks, marks - 1]) {
    const [, owner, event = 0] = turns[lastPosition(turns, ([first]) => first <= mark)] ?? [];
    const step = steps[event - 1];
    // A step that no message begins has the time of its first note, which may be a little later.
    if (owner === goroutine && step && (step.atMs <= atMs || step.told === 'timer')) return event;
  }
  return undefined;
}
