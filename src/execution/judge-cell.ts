import { delaysMessages } from '../harness/holds.ts';
import type { Variation } from '../harness/variation.ts';
import { conditionsOf, describeConditions, withoutConditions } from '../testkit/lab-test/conditions.ts';
import { NO_DATA_RACE } from '../testkit/lab-test/data-races.ts';
import { isSearch } from '../testkit/lab-test/lab-test.ts';
import { counts } from '../testkit/lab-test/policy.ts';
import { DELAYED_MESSAGES, type RunFailure } from '../testkit/lab-test/test-run.ts';
import type { CellRun } from './cell-run.ts';
import type { Cell } from './plan.ts';

/** Runs a cell. */
export type RunCell = (cell: Cell) => Promise<CellRun>;

/**
 * The verdict on a run under its cell's policy. Every command reports this one. It may take another run of the same seed:
 * one without the faults that the course never has tells whether a failure is only advice.
 */
export async function judgeCell(cell: Cell, ended: CellRun, runCell: RunCell): Promise<CellRun> {
  const variation = { ...cell.test.variation, ...cell.variation };
  const { hasOvertakenCopies: _, ...run } = excusingDelays(ended, variation);
  if (run.failure === null) return run;
  if (isSearch(cell.test) && run.status === 'inconclusive') {
    const { kind, cause } = run.failure;
    const uncounted = cause === 'event-limit' ? cause : kind === 'vacuous' ? kind : 'undecided';
    return { ...run, status: 'passed', failure: null, uncounted };
  }
  if (run.failure.property === NO_DATA_RACE) return run;
  const conditions = conditionsOf({ ...ended, failure: run.failure }, cell.test.entry, variation);
  const failure: RunFailure = {
    ...run.failure,
    ...(conditions.length > 0 && { conditions: describeConditions(conditions) }),
  };
  const foreign = conditions.filter(({ isForeign }) => isForeign);
  if (foreign.length > 0 && MAY_BE_ADVICE.includes(run.status) && !counts('advice', variation)) {
    const without = await statusWith(cell, withoutConditions(foreign), runCell);
    if (without === 'passed' || without === 'inconclusive') {
      const advice = { ...failure, reason: 'advice', key: `${failure.property} ${foreign[0]?.kind}` } as const;
      return { ...run, status: 'passed', failure: null, findings: [...(run.findings ?? []), advice] };
    }
  }
  return { ...run, failure };
}

const MAY_BE_ADVICE: readonly CellRun['status'][] = ['failed', 'timeout', 'crashed'];

/** A strategy that delays messages may cost time, elections and traffic, so a failure of that kind is no verdict. */
function excusingDelays(run: CellRun, variation: Variation): CellRun {
  const { status, failure } = run;
  const isOfTime = failure?.kind === 'liveness' || failure?.kind === 'performance';
  if (!delaysMessages(variation) || !isOfTime || status === 'livelock' || failure.cause === 'deadlock') return run;
  return { ...run, status: 'inconclusive', failure: { ...failure, hint: DELAYED_MESSAGES } };
}

/** Adds the verdict of the course's tester to a judged run, where that may be another one. */
export async function withCourseStatus(cell: Cell, run: CellRun, runCell: RunCell): Promise<CellRun> {
  const { failure } = run;
  if (failure === null || cell.test.isExtra || cell.variation?.strategy !== undefined) return run;
  // A race fails only a run that has passed otherwise, and the course grades without -race.
  if (failure.property === NO_DATA_RACE || failure.isInEnding || failure.kind === 'vacuous')
    return { ...run, courseStatus: 'passed' };
  if (!failure.isBeyondCourse) return run;
  return { ...run, courseStatus: await statusWith(cell, { checks: 'course' }, runCell) };
}

/** The status of the same seed with a change, whatever data races it has. */
async function statusWith(cell: Cell, change: Variation, runCell: RunCell): Promise<CellRun['status']> {
  const variation = { ...cell.variation, ...change };
  const { status, failure } = await runCell({ ...cell, variation, isSilent: true, seeksRaces: false });
  return failure?.property === NO_DATA_RACE ? 'passed' : status;
}
