import * as z from 'zod';
import { LabsError } from '../../base/errors.ts';
import { readJsonText } from '../../base/read-input.ts';
import { refuseNewer } from '../../base/refuse-newer.ts';
import type { JournalRecord } from '../record/journal-record.ts';
import type { Unit } from '../record/units.ts';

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
  let value: unknown;
  try {
    value = JSON.parse(readJsonText('file of a class run', path));
  } catch (cause) {
    throw new LabsError('bad-timings', `cannot read the test durations in ${path}: ${(cause as Error).message}`, {
      hint: '--timings expects the timings.json of an earlier run folder',
      cause,
    });
  }
  refuseNewer(path, value, 1);
  const result = timingsSchema.safeParse(value);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  throw new LabsError(
    'bad-timings',
    `${path} does not hold the times of tests: ${issue?.path.join('.') || 'the whole file'}: ${issue?.message}`,
    {
      hint: '--timings expects the timings.json of an earlier run folder',
    },
  );
}

/** The median time of each test over all its runs in a journal. */
export function timingsOf(records: readonly JournalRecord[]): Timings {
  const byTest = new Map<string, number[]>();
  for (const record of records) {
    if (record.type !== 'unit' || record.carriedFrom !== undefined || record.isPlain) continue;
    const times = byTest.get(record.testId) ?? [];
    times.push(record.durationMs);
    byTest.set(record.testId, times);
  }
  const tests = [...byTest].sort(([a], [b]) => (a < b ? -1 : 1));
  return { version: 1, testMs: Object.fromEntries(tests.map(([id, times]) => [id, median(times)])) };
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
