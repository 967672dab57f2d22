import type { Variation } from '../harness/variation.ts';
import { counts } from '../labs/lab-test/checks.ts';
import { conditionsOf, describeConditions } from '../labs/lab-test/conditions.ts';
import { NO_DATA_RACE } from '../labs/lab-test/data-races.ts';
import { isSearch } from '../labs/lab-test/lab-test.ts';
import type { RunFailure } from '../labs/lab-test/test-run.ts';
import type { CellRun } from './cell-run.ts';
import type { Cell } from './plan.ts';

/** Runs a cell. */
export type RunCell = (cell: Cell) => Promise<CellRun>;

/**
 * The run of a cell as it is reported and graded. A failure may take another run of the same seed. One without the
 * faults that the course never has tells whether the failure is only advice. One with the checks of the course's tester
 * alone gives the course's verdict.
 */
export async function judgeCell(cell: Cell, run: CellRun, runCell: RunCell): Promise<CellRun> {
  if (run.failure === null) return run;
  if (isSearch(cell.test) && run.status === 'inconclusive') {
    const { kind, cause } = run.failure;
    const uncounted = cause === 'event-limit' ? cause : kind === 'vacuous' ? kind : 'undecided';
    return { ...run, status: 'passed', failure: null, uncounted };
  }
  // A race fails only a run that has passed otherwise, and the course grades without -race.
  if (run.failure.property === NO_DATA_RACE) return { ...run, courseStatus: 'passed' };
  const variation = { ...cell.test.variation, ...cell.variation };
  const statusWith = async (change: Variation) =>
    (await runCell({ ...cell, variation: { ...cell.variation, ...change }, isSilent: true, seeksRaces: false })).status;
  const conditions = conditionsOf({ ...run, failure: run.failure }, cell.test.entry);
  const failure: RunFailure = {
    ...run.failure,
    ...(conditions.length > 0 && { conditions: describeConditions(conditions) }),
  };

  const foreign = conditions.filter(({ isForeign }) => isForeign);
  if (foreign.length > 0 && MAY_BE_ADVICE.includes(run.status) && !counts('advice', variation)) {
    const without = await statusWith({ omittedKinds: foreign.map(({ kind }) => kind) });
    if (without === 'passed' || without === 'inconclusive') {
      const advice = { ...failure, reason: 'advice', key: `${failure.property} ${foreign[0]?.kind}` } as const;
      return { ...run, status: 'passed', failure: null, findings: [...(run.findings ?? []), advice] };
    }
  }

  if (cell.test.isExtra || variation.strategy !== undefined) return { ...run, failure };
  if (failure.isInEnding || failure.kind === 'vacuous') return { ...run, failure, courseStatus: 'passed' };
  if (!failure.isBeyondCourse) return { ...run, failure };
  return { ...run, failure, courseStatus: await statusWith({ checks: 'course' }) };
}

const MAY_BE_ADVICE: readonly CellRun['status'][] = ['failed', 'timeout', 'crashed'];
