import { STEPS_END } from '../../testkit/lab-test/failure.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { type ScoringRule, VERDICTS } from './points.ts';
import type { RunResult } from './run-result.ts';

interface Run extends Pick<RunResult, 'status' | 'realClock'> {
  failure: Pick<RunFailure, 'cause' | 'property'> | null;
}

/** Tells whether the real clock has decided one of some runs, which may then differ through nobody's fault. */
export function hasRealClock(runs: readonly Run[]): boolean {
  return runs.some(({ realClock }) => realClock !== undefined);
}

/** Tells whether a run has used up its CPU time or memory. The same run may need less of either the next time. */
export function isAtLimitOfMachine({ status, failure }: Omit<Run, 'realClock'>): boolean {
  return status === 'oom' || failure?.cause === 'cpu-limit' || failure?.property === STEPS_END;
}

/** Tells whether a repeat shows that an earlier run was only cut short. On the real clock, a repeat is another run. */
export function overrulesLimit(repeat: Run, earlier: readonly Run[]): boolean {
  return repeat.status === 'passed' && earlier.some(isAtLimitOfMachine) && !hasRealClock([...earlier, repeat]);
}

/** Statuses that the machine's limits bring about: where exactly they strike may differ from run to run. */
const BY_LIMITS: readonly RunResult['status'][] = ['timeout', 'livelock', 'crashed', 'oom', 'build-error'];

/** The runs of a seed, without those that a passing repeat has overruled. */
export function countedRuns<Each extends Run>(runs: readonly Each[], isLimitOverruled = false): readonly Each[] {
  return isLimitOverruled ? runs.filter((run) => !isAtLimitOfMachine(run)) : runs;
}

/** Those of a test's seeds that count in grading. On the real clock, each further one is only another chance for a busy machine. */
export function countedSeeds<Seed>(seeds: readonly Seed[], runsOf: (seed: Seed) => readonly Run[]): readonly Seed[] {
  const first = seeds.slice(0, 1);
  return hasRealClock(first.flatMap(runsOf)) ? first : seeds;
}

/** A test's seeds, up to the failure that has cost all its points. The later ones cannot change a mark. */
export function untilLost<Seed>(
  seeds: readonly Seed[],
  rule: ScoringRule,
  runsOf: (seed: Seed) => readonly Pick<RunResult, 'status' | 'courseStatus'>[],
): readonly Seed[] {
  if (rule.kind === 'proportional') return seeds;
  // A page also says whether the course's own checks pass, and a failure of a stricter check leaves that open.
  const failed = seeds.filter((seed) =>
    runsOf(seed).some(({ status, courseStatus }) => VERDICTS[status] === 'failed' && courseStatus !== 'passed'),
  );
  const last = failed[rule.kind === 'all' ? 0 : Math.max(0, seeds.length - rule.k)];
  return last === undefined ? seeds : seeds.slice(0, seeds.indexOf(last) + 1);
}

/** Tells whether grading must make a seed's first or second run: a failure is reproducible only if it happens twice. */
export function needsRun(runs: readonly Pick<Run, 'status'>[]): boolean {
  return runs.length === 0 || (runs.length === 1 && runs[0]?.status !== 'passed');
}

type DigestedRun = Run & Pick<RunResult, 'digest'>;

/** Limits may strike at another place the second time, and one of the machine may come before any other. */
export function agree(a: DigestedRun, b: DigestedRun): boolean {
  if (a.status === b.status)
    return a.digest === b.digest || BY_LIMITS.includes(a.status) || [a, b].every(isAtLimitOfMachine);
  const isRace = a.digest === b.digest || [a, b].some(isAtLimitOfMachine);
  return isRace && BY_LIMITS.includes(a.status) && BY_LIMITS.includes(b.status);
}

/** The failure of a run, if another run of its seed has ended differently. */
export function failedOnce(failure: RunFailure, other: Run, isOnRealClock: boolean): RunFailure {
  const hasPassed = other.status === 'passed';
  if (isOnRealClock)
    return hasPassed
      ? { ...failure, message: `${failure.message} (once; another run passed, but a single failure counts)` }
      : failure;
  const otherwise = hasPassed ? 'and passed' : `and ended as ${other.status}`;
  const message = `${failure.message} (once; ${RAN_DIFFERENTLY} ${otherwise}: a single failure counts)`;
  return { ...failure, cause: 'nondeterministic', message };
}

const RAN_DIFFERENTLY = 'the same code ran differently with the same seed';

/** The failure of runs that differ, although none of them has failed. */
export function nondeterministic(runs: readonly Pick<RunResult, 'status' | 'events' | 'digest'>[]): RunFailure {
  const [expected = '', actual = ''] = runs
    .map(({ status, events, digest }) => `${status} after ${events} events (digest ${digest.slice(0, 12) || 'none'})`)
    .sort();
  return {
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
  };
}
