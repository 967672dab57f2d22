import { known } from '../../base/assert.ts';
import { hasRealClock } from '../../execution/machine-limits.ts';
import { EMPTY_RUN, type RunResult } from '../../execution/run-result.ts';
import { isDecided, VERDICTS } from '../../report/points.ts';
import type { UnitRun } from './journal-record.ts';

/** Statuses that the machine's limits bring about: where exactly they strike may differ from run to run. */
const BY_LIMITS: readonly UnitRun['status'][] = ['timeout', 'livelock', 'crashed', 'oom', 'build-error'];

/**
 * True if the unit must run again: a failure counts as reproducible only when it happens twice.
 *
 * @param runs all that are known of one unit.
 */
export function needsRun(runs: readonly UnitRun[]): boolean {
  return runs.length === 0 || (runs.length === 1 && runs[0]?.status !== 'passed');
}

/**
 * Combines the runs of one unit into a verdict. A failure of the submission counts, even if another run passed. The
 * simulation is the same each time, so the difference comes from the code, which could otherwise escape every verdict by
 * chance. If no run failed and they still differ, the harness is at fault.
 *
 * @returns undefined while another run is needed.
 */
export function unitVerdict(runs: readonly UnitRun[]): UnitRun | undefined {
  if (needsRun(runs)) return undefined;
  // In an order of their own, so that it does not matter which came first.
  const sorted = runs
    .map((run) => [JSON.stringify(run), run] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, run]) => run);
  const verdict = sorted.find(({ status }) => VERDICTS[status] === 'failed');
  if (verdict === undefined) {
    const first = known(sorted[0], 'run');
    const different = sorted.find((other) => !agree(first, other));
    if (different === undefined) return first;
    if (hasRealClock(runs)) return sorted.find(({ status }) => status === 'passed') ?? first;
    // An error of the harness names its cause, such as a disk that was full for one run.
    return sorted.find(({ status }) => status === 'harness-error') ?? nondeterministic(first, different);
  }
  const different = sorted.find((other) => isDecided(VERDICTS[other.status]) && !agree(verdict, other));
  if (different === undefined) return verdict;
  return hasRealClock(runs) ? unconfirmed(verdict, different) : unsteady(verdict, different);
}

/** The one of a test's seeds whose failure is explained: the first that the course's checks see, or else the first. */
export function leadingFailure<Seed>(
  seeds: readonly Seed[],
  runOf: (seed: Seed) => Pick<RunResult, 'status' | 'courseStatus'> | undefined,
): Seed | undefined {
  const failed = seeds.filter((seed) => VERDICTS[runOf(seed)?.status ?? 'skipped'] === 'failed');
  return failed.find((seed) => runOf(seed)?.courseStatus !== 'passed') ?? failed[0];
}

function unconfirmed(run: UnitRun, other: UnitRun): UnitRun {
  if (run.failure === null || other.status !== 'passed') return run;
  const message = `${run.failure.message} (once; another run passed, but a single failure counts)`;
  return { ...run, failure: { ...run.failure, message } };
}

/** Limits may strike at another place the second time, or one of them before another at the same place. */
export function agree(a: UnitRun, b: UnitRun): boolean {
  if (a.status === b.status) return a.digest === b.digest || BY_LIMITS.includes(a.status);
  return a.digest === b.digest && BY_LIMITS.includes(a.status) && BY_LIMITS.includes(b.status);
}

/** Part of the message of a failure that not every run with its seed has. */
const RAN_DIFFERENTLY = 'the same code ran differently with the same seed';

function unsteady(run: UnitRun, other: UnitRun): UnitRun {
  if (run.failure === null) return run;
  const otherwise = other.status === 'passed' ? 'and passed' : `and ended as ${other.status}`;
  const message = `${run.failure.message} (once; ${RAN_DIFFERENTLY} ${otherwise}: a single failure counts)`;
  return { ...run, failure: { ...run.failure, cause: 'nondeterministic', message } };
}

function nondeterministic(a: UnitRun, b: UnitRun): UnitRun {
  const { durationMs: _, ...empty } = EMPTY_RUN;
  const [expected, actual] = tell(a) < tell(b) ? [tell(a), tell(b)] : [tell(b), tell(a)];
  return {
    ...empty,
    status: 'harness-error',
    failure: {
      kind: 'determinism',
      cause: 'nondeterministic',
      rule: null,
      property: 'nondeterministic',
      statement: 'the same code with the same seed runs the same way every time',
      message: `${RAN_DIFFERENTLY}: in one run, ${expected}; in another, ${actual}`,
      expected,
      actual,
      hint: 'do not blame the student before a review: run it again with --check-determinism',
      atMs: 0,
      event: 0,
      stack: '',
      evidence: [],
    },
  };
}

function tell({ status, events, digest }: UnitRun): string {
  return `${status} after ${events} events (digest ${digest.slice(0, 12) || 'none'})`;
}
