import * as z from 'zod';
import { LabsError } from '../../base/errors.ts';
import { groupBy } from '../../base/group-by.ts';
import { readJsonText } from '../../base/read-input.ts';
import { refuseNewer } from '../../base/refuse-newer.ts';
import type { ClassResults } from '../record/class-results.ts';
import type { UnitRecord } from '../record/journal-record.ts';
import type { Unit } from '../record/units.ts';
import type { RunFolder } from './run-folder.ts';

const timingsSchema = z.strictObject({
  version: z.literal(1),
  /** Test → time that one run of it takes, in ms of CPU time. */
  testMs: z.record(z.string(), z.number().min(0)),
});

/**
 * The contents of `timings.json` in a run folder: the times that tests took, by which the next run is split into
 * shards.
 */
export type Timings = z.infer<typeof timingsSchema>;

/** No known times: every unit counts the same. */
export const NO_TIMINGS: Timings = { version: 1, testMs: {} };

/** @throws LabsError when the file cannot be read, or does not hold times. */
export function readTimings(path: string): Timings {
  try {
    const value: unknown = JSON.parse(readJsonText('file of a class run', path));
    refuseNewer(path, value, 1);
    return timingsSchema.parse(value);
  } catch (cause) {
    if (cause instanceof LabsError) throw cause;
    const reason = cause instanceof z.ZodError ? z.prettifyError(cause) : (cause as Error).message;
    throw new LabsError('bad-timings', `cannot read the test durations in ${path}: ${reason}`, {
      hint: '--timings expects the timings.json of an earlier run folder',
      cause,
    });
  }
}

export function writeTimings(folder: RunFolder, { units }: ClassResults): void {
  folder.write('timings.json', `${JSON.stringify(timingsOf(units), null, 2)}\n`);
}

/** The median time of each test over all its runs in a journal. */
export function timingsOf(records: readonly UnitRecord[]): Timings {
  const own = records.filter(({ carriedFrom, isPlain }) => carriedFrom === undefined && !isPlain);
  const tests = [...groupBy(own, ({ testId }) => testId)].sort(([a], [b]) => (a < b ? -1 : 1));
  const medians = tests.map(([id, runs]) => [id, median(runs.map(({ durationMs }) => durationMs))]);
  return { version: 1, testMs: Object.fromEntries(medians) };
}

/** The expected time of a unit: the time of its test, or the median of all tests if its test is new. */
export function expectedMs({ testMs }: Timings): (unit: Unit) => number {
  const usual = median(Object.values(testMs)) || 1;
  return ({ testId }) => testMs[testId] ?? usual;
}

function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[sorted.length >> 1] ?? 0;
}
