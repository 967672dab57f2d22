import type { Variation } from '../../harness/variation.ts';
import { noDataRace } from '../../testkit/contract/all-labs.ts';
import { isSearch, type LabTest } from '../../testkit/lab-test/lab-test.ts';
import type { Companions } from '../../testkit/lab-test/original.ts';
import type { TestRun } from '../../testkit/lab-test/test-run.ts';

/** One test with one seed. */
export interface PlannedRun {
  test: LabTest;
  seed: number;
  /** Absent for the run that follows from test and seed alone. */
  variation?: Variation;
  /** The edition that the run's token or file names, if it is not today's. It changes nothing in the run. */
  otherEdition?: number;
  /** Path of the run's file, as the user wrote it. */
  file?: string;
  /** Present for a handout's test that runs as plain Go: the tests that run in its process, with its own. */
  together?: Companions;
  /** True for a run whose printed lines nobody reads. */
  isSilent?: boolean;
  /** Present for a place in a part's search. The search chooses the run, and the seed of its first place is its own. */
  steered?: { holds: boolean };
  /** True for a run whose failure is not shown as it is, so that its holds are not analysed. */
  isTrial?: boolean;
  /** True for a run whose data races are findings. */
  seeksRaces?: boolean;
  /** True for a run that ends without a verdict if it only repeats itself. Never for a grade. */
  stopsRepeats?: boolean;
  /** Present for a further seed that the scheduler has added to the plan. */
  isAdded?: true;
}

/** True for a further seed of a port, which only tells whether the port has passed the course's checks by luck. */
export function isLuckTrial({ isAdded, test }: PlannedRun): boolean {
  return isAdded === true && test.original === undefined;
}

/** True for a run of a handout's own test with holds. It never gives the course's verdict. */
export function isHeldOriginal({ test, variation }: PlannedRun): boolean {
  return test.original !== undefined && variation?.strategy !== undefined;
}

/** The same seed with a change, for a run that nobody watches. */
export function changed(plannedRun: PlannedRun, change: Variation): PlannedRun {
  return { ...plannedRun, variation: { ...plannedRun.variation, ...change }, isSilent: true, seeksRaces: false };
}

/** The run that a result is of. Whoever replays or explains the result means this one. */
export function shownRunOf({ plannedRun, run: { repeatedWith } }: Pick<FinishedRun, 'plannedRun' | 'run'>): PlannedRun {
  return repeatedWith ? { ...plannedRun, variation: { ...plannedRun.variation, ...repeatedWith } } : plannedRun;
}

/** True for a run with another order of messages or goroutines. `labs grade` makes no such run, so it costs no points. */
export function isVaried({ variation }: PlannedRun): boolean {
  return variation?.strategy !== undefined;
}

/** True for a run that only a request or an idle page brings about. It costs no points. */
export function isFurtherSearch(plannedRun: PlannedRun): boolean {
  return isSearch(plannedRun.test) || isVaried(plannedRun);
}

/**
 * Reasons why a run counts as passed, because other runs decide its test. `vacuous`: nothing was at stake. `undecided`: a check got no
 * verdict, such as that of a history which is too hard.
 */
export const UNCOUNTED = ['event-limit', 'vacuous', 'undecided'] as const;
export type Uncounted = (typeof UNCOUNTED)[number];

/** The reasons why a run is skipped. `src/report/schema.ts` describes them. */
export const SKIP_REASONS = [
  'pending',
  'interrupted',
  'not-begun',
  'budget',
  'bail',
  'limit',
  'stall',
  'no-verdict',
  'cpu-limit',
] as const;
export type SkipReason = (typeof SKIP_REASONS)[number];

/** Ends of runs that took long. Another seed would take as long to say the same. */
export const LIMITS: readonly RunResult['status'][] = ['timeout', 'livelock', 'oom'];

/** The ways to fail without reaching a limit of the machine. */
export const PLAIN_FAILURES: readonly RunResult['status'][] = ['failed', 'timeout', 'crashed'];

/** The end of a planned run, as reported by its worker process or by the parent. */
export interface RunResult extends Omit<TestRun, 'status'> {
  /** `build-error`: the submission does not build, so nothing ran. */
  status: TestRun['status'] | 'skipped' | 'build-error';
  /** The verdict of the course's tester, where that may be another one (`course-status.ts`). */
  courseStatus?: RunResult['status'];
  /** The run without the stricter checks, if one of them has ended this run, and the course's tester fails later. */
  courseRun?: RunResult;
  /** The failure of that run with its cause, once a command has looked for it. */
  courseFailure?: NonNullable<RunResult['failure']>;
  /** Present if this is the result of a repeat, which has taken the place of the planned run: its differences from that run. */
  repeatedWith?: Variation;
  /** Present for a run of the search, or of a handout's test with holds, that does not count. */
  uncounted?: Uncounted;
  skipReason?: SkipReason;
  /** Real time, ms. */
  durationMs: number;
}

export interface FinishedRun {
  plannedRun: PlannedRun;
  run: RunResult;
  /** The work that its verdict took (`work.ts`); absent if it was not run. */
  work?: number;
  /** True if all its runs are from the cache. */
  isCached?: boolean;
  /** True for a failure of a search whose cause no earlier run of its part has shown. */
  isFind?: true;
  /** Of a port's first run: the further seeds that tell whether it has passed the course's checks by luck. */
  trials?: readonly FinishedRun[];
}

export function skippedResult(plannedRun: PlannedRun, skipReason: SkipReason): FinishedRun {
  return { plannedRun, run: { ...EMPTY_RUN, status: 'skipped', failure: null, skipReason } };
}

export function isPending({ skipReason }: Pick<RunResult, 'skipReason'>): boolean {
  return skipReason === 'pending';
}

/** Tells whether a run was still to come when its report was made. */
export function isUnfinished({ skipReason }: Pick<RunResult, 'skipReason'>): boolean {
  return skipReason === 'pending' || skipReason === 'interrupted';
}

/** Tells whether a judged run has failed, and not just ended without a verdict. */
export function isFailure({ status, failure }: { status: RunResult['status']; failure: object | null }): boolean {
  return failure !== null && status !== 'inconclusive';
}

/** The status of a run, whatever data races it has. */
export function statusWithoutRaces({ status, failure }: RunResult): RunResult['status'] {
  return failure?.property === noDataRace.name ? 'passed' : status;
}

/** Tells whether a run of a port, or of the handout's own test, fails by the course's checks. */
export function failsCourse({ plannedRun, run }: { plannedRun: PlannedRun; run: RunResult }): boolean {
  const { test, variation } = plannedRun;
  return !test.isExtra && variation === undefined && isFailure(run) && run.courseStatus !== 'passed';
}

/** The fields of a run in which nothing happened. */
export const EMPTY_RUN = {
  virtualMs: 0,
  events: 0,
  rpcs: 0,
  bytes: 0,
  peers: 0,
  commits: 0,
  digest: '',
  faults: [],
  losses: [],
  nodes: [],
  durationMs: 0,
};
