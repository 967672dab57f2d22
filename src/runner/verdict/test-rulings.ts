import { isDecided, VERDICTS } from './points.ts';
import { failsTest, refereed, type TestRuns } from './referee.ts';
import {
  agree,
  countedRuns,
  failedOnce,
  hasRealClock,
  isAtLimitOfMachine,
  needsRun,
  nondeterministic,
} from './repeats.ts';
import { applyRulings, type Judged, type Ruling } from './ruling.ts';
import type { RunResult } from './run-result.ts';

type Run = Omit<RunResult, 'durationMs'>;

/** What a command knows about one seed of a test. A ruling that lacks its fact does not apply. */
export interface SeedFacts<Each extends Run = Run> {
  /** Each of them has been judged as a run. */
  runs: readonly Each[];
  /** The runs that the command repeats: `labs grade` all that do not pass, and an autograder those at a limit. */
  repeats?: 'failures' | 'limits';
  /** True if a pass has followed a run at a limit (`overrulesLimit`). */
  isLimitOverruled?: boolean;
  /** True if the test's other seeds do not count (`countedSeeds`). */
  isOnlySeed?: boolean;
  /** True if the run was stopped because an autograder's time ran out. */
  isCutOffByJob?: boolean;
  /** Present for one of the course's tests, in grading and in `labs ci`. */
  referee?: TestRuns | undefined;
  /** True for a test that has no points, and that an autograder does not require. */
  isWithoutPoints?: boolean;
  /** True if another seed of the course's test has a verdict, or the plan has our version of it. */
  isAnswered?: boolean;
}

/** The rulings on a test, for each of its seeds. If none applies, the verdict of the seed's run stands. */
export const TEST_RULINGS: readonly Ruling<SeedFacts, 'repeat' | 'referee'>[] = [
  {
    name: 'real-clock-once',
    reason: 'The real clock has decided the first seed, so further seeds do not count.',
    decide: (_, { isOnlySeed }) => isOnlySeed && { is: 'unchanged' },
  },
  {
    name: 'job-ended',
    reason: 'The autograder’s time ran out before that of the test, so the test counts as not run.',
    decide: (_, { isCutOffByJob }) => isCutOffByJob && { is: 'skipped', why: 'interrupted' },
  },
  {
    name: 'limit-overruled',
    reason: 'A run has used up its CPU time or memory, but its repeat has passed, so that run does not count.',
    decide(_, { runs, repeats, isLimitOverruled }) {
      if (isLimitOverruled) return { is: 'unchanged' };
      const isDue = repeats === 'limits' && runs.length === 1 && runs.every(isAtLimitOfMachine) && !hasRealClock(runs);
      return isDue && { asksFor: 'repeat' };
    },
  },
  {
    name: 'runs-differ',
    reason: 'Two runs of one seed differ, although neither has failed. That is an error of labs.',
    decide({ status }, { runs, repeats }) {
      if (repeats === 'failures' && needsRun(runs)) return { asksFor: 'repeat' };
      const [first] = runs;
      // An error of labs names its own cause, such as a disk that was full for one run.
      if (first === undefined || VERDICTS[status] === 'failed' || status === 'harness-error') return false;
      const other = runs.find((each) => !agree(first, each));
      return (
        other && !hasRealClock(runs) && { is: 'error of labs', failure: nondeterministic([first, other]), isVoid: true }
      );
    },
  },
  {
    name: 'plain-go-disagrees',
    reason: 'The test fails with nearly every seed, but plain Go does not confirm that, so it has no verdict.',
    decide(_, { runs, referee }) {
      const failed = runs.find(failsTest);
      return failed && referee && refereed(failed, referee);
    },
  },
  {
    name: 'single-failure-counts',
    reason: 'One run of the seed has failed, and another has ended differently. Otherwise code could escape by chance.',
    decide({ status, failure }, { runs }) {
      const failed = runs.find((each) => each.failure === failure);
      if (failed === undefined || failure === null || VERDICTS[status] !== 'failed') return false;
      const other = runs.find((each) => isDecided(VERDICTS[each.status]) && !agree(failed, each));
      return other && { is: 'unchanged', failure: failedOnce(failure, other, hasRealClock(runs)) };
    },
  },
  {
    name: 'nothing-at-stake',
    reason: 'The test has no verdict, but no points either, so it counts as skipped.',
    decide: ({ status }, { isWithoutPoints }) =>
      isWithoutPoints && status === 'inconclusive' && { is: 'skipped', why: 'no-verdict' },
  },
  {
    name: 'answered-by-another-run',
    reason:
      'This run of the course’s test has no verdict, but another seed has one, or our version of the test decides.',
    decide({ failure, noVerdict }, { isAnswered }) {
      if (!isAnswered || failure === null || noVerdict === undefined) return false;
      return { is: 'skipped', why: failure.cause === 'cpu-limit' ? 'cpu-limit' : 'no-verdict', noVerdict };
    },
  },
];

/** The run that counts for a seed, or the further runs that its verdict needs. */
export function judgeSeed<Each extends Run>(facts: SeedFacts<Each>): Judged<Each, 'repeat' | 'referee'> {
  const runs = inOwnOrder(countedRuns(facts.runs, facts.isLimitOverruled));
  const leading = leadingRun(runs);
  return leading === undefined ? { asksFor: 'repeat' } : applyRulings(TEST_RULINGS, leading, { ...facts, runs });
}

/** It must not matter which run came first. */
function inOwnOrder<Each extends Run>(runs: readonly Each[]): readonly Each[] {
  if (runs.length < 2) return runs;
  const keyed = runs.map((run) => [JSON.stringify(run), run] as const);
  return keyed.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, run]) => run);
}

/** A failure leads. Without one, a pass leads on the real clock, and an error of labs in the simulation. */
function leadingRun<Each extends Run>(runs: readonly Each[]): Each | undefined {
  const next = hasRealClock(runs) ? 'passed' : 'harness-error';
  return (
    runs.find(({ status }) => VERDICTS[status] === 'failed') ?? runs.find(({ status }) => status === next) ?? runs[0]
  );
}
