import { type LabTest, partOf } from '../../../testkit/lab-test/lab-test.ts';
import { wasStopped } from '../../../testkit/lab-test/only-repeats.ts';
import { endOf, stuckIn } from '../../../testkit/lab-test/test-run.ts';
import {
  type FinishedRun,
  failsCourse,
  isFailure,
  isHeldOriginal,
  LIMITS,
  type PlannedRun,
  type RunResult,
  type SkipReason,
} from '../../verdict/run-result.ts';
import type { PartRuns } from './part-runs.ts';
import type { ScheduleRules } from './rules.ts';
import type { Stage } from './stages.ts';

interface Place {
  stage: Stage;
  part: PartRuns;
}

interface Candidate extends Place {
  hasEnded: boolean;
}

/** Decides which runs the failures before them have made needless. */
export class StopRule {
  readonly #rules: ScheduleRules;
  readonly #positions: ReadonlyMap<PlannedRun, number>;
  readonly #limited = new Set<LabTest>();
  /** How often a test fails with holds says nothing about a real computer, so one failure is enough. */
  readonly #failedWithHolds = new Set<LabTest>();
  /** A hang of the handout's tests says nothing about ours, which end it much sooner, or about more seeds of a cheap test. */
  readonly #stalled = { handout: new StalledTests(), ours: new StalledTests(), added: new StalledTests() };
  /** What a command that stops early still runs. */
  #left: 'all' | 'course' | 'verdict' | 'first round' | 'nothing' = 'all';
  /** The position of the first failure of the course's tests. */
  #failedAt: number | undefined;

  constructor(plan: readonly PlannedRun[], rules: ScheduleRules) {
    this.#rules = rules;
    this.#positions = new Map(plan.map((plannedRun, position) => [plannedRun, position]));
  }

  note(plannedRun: PlannedRun, result: FinishedRun, { stage, part }: Place): void {
    const { endsAtLimits, skipsStalls, stopsAt } = this.#rules;
    const { run } = result;
    if (isHeldOriginal(plannedRun)) {
      if (endOf(run) !== undefined) this.#failedWithHolds.add(plannedRun.test);
      if (run.failure !== null && stopsAt === 'any') this.#left = 'nothing';
      if (isFailure(run) && stopsAt === 'course' && this.#left === 'all') this.#left = 'verdict';
      return;
    }
    const isAtLimit = LIMITS.includes(run.status);
    if (endsAtLimits && isAtLimit) this.#limited.add(plannedRun.test);
    if (skipsStalls) this.#stalledFor(plannedRun).note(plannedRun, this.#positionOf(plannedRun), run);
    if (this.#left === 'nothing' || run.failure === null) return;
    const isCourseFailure = part.givesVerdict(plannedRun) && failsCourse(result);
    if (isCourseFailure) this.#failedAt ??= this.#positionOf(plannedRun);
    if (stopsAt === 'any' && isFailure(run)) this.#left = isCourseFailure ? 'nothing' : 'course';
    // A lab that does not build leaves the others intact.
    if (stopsAt !== 'course' || run.status === 'build-error') return;
    if (stage.isFirstRound && wasStopped(run)) this.#left = 'nothing';
    else if (isCourseFailure) this.#left = isAtLimit ? 'nothing' : 'first round';
    else if (isFailure(run) && this.#left === 'all') this.#left = 'verdict';
  }

  /**
   * Tells whether the command has something to fix, and would do without the runs that are still due.
   *
   * @param due the stages of these runs.
   */
  isStopping(due: readonly Stage[]): boolean {
    if (this.#rules.stopsAt !== 'course' || this.#left === 'all') return false;
    return this.#left !== 'verdict' || !due.some(({ isForVerdict }) => isForVerdict);
  }

  reasonFor(plannedRun: PlannedRun, { stage, part, hasEnded }: Candidate): SkipReason | undefined {
    const isLeft = this.#leaves(plannedRun, { stage, part }) && (hasEnded || !this.#rules.isOutOfTime);
    if (!isLeft) return 'bail';
    if (isHeldOriginal(plannedRun) && this.#failedWithHolds.has(plannedRun.test)) return 'budget';
    // The budget knows what another seed of the handout's test would cost.
    if (this.#limited.has(plannedRun.test) && !(plannedRun.isAdded && plannedRun.test.original)) return 'limit';
    return this.#stalledFor(plannedRun).skips(plannedRun.test, this.#positionOf(plannedRun)) ? 'stall' : undefined;
  }

  /** Tells whether the failures so far have left a run. */
  #leaves(plannedRun: PlannedRun, { stage, part }: Place): boolean | undefined {
    // The report begins with the plan's first failure, which would replace the error that is being explained.
    const isOvertaken = plannedRun.test.isLong && this.#positionOf(plannedRun) < (this.#failedAt ?? 0);
    return {
      all: true,
      course: part.givesVerdict(plannedRun),
      verdict: stage.isForVerdict,
      'first round': stage.isFirstRound && !isOvertaken,
      nothing: false,
    }[this.#left];
  }

  #stalledFor({ test, isAdded }: PlannedRun): StalledTests {
    return this.#stalled[isAdded ? 'added' : test.original ? 'handout' : 'ours'];
  }

  /** Added runs have no place in the plan, and take turns by their seeds. */
  #positionOf(plannedRun: PlannedRun): number {
    return this.#positions.get(plannedRun) ?? plannedRun.seed;
  }
}

/** One test that repeats itself says little about the others of its part. */
const STALLS_MAX = 2;
/** A test in which everything blocks reaches its timeout after few events. Polling until then takes many times this number. */
const CHEAP_EVENTS_MAX = 10_000;

/**
 * The tests that have only repeated themselves, or have never come to an end. Further runs would take as long to say the
 * same. Only positions in the plan decide, so the order in which runs end does not matter.
 */
export class StalledTests {
  readonly #stalls: { test: LabTest; position: number; endsPart: boolean }[] = [];

  note({ test }: PlannedRun, position: number, run: RunResult): void {
    const isCostly = test.followsYear === true && isCostlyTimeout(run);
    // An endless loop is certainly a bug, and `go test` also ends at a test that hangs. Correct code may reach the CPU limit.
    const endsPart = stuckIn(run.failure)?.loop !== undefined || isCostly;
    const isTooSlow = run.noVerdict !== undefined && run.failure?.cause === 'cpu-limit';
    if (endsPart || isTooSlow || wasStopped(run)) this.#stalls.push({ test, position, endsPart });
  }

  /** Tells whether a run comes after a stall of its own test, or after enough of them in its part. */
  skips(test: LabTest, position: number): boolean {
    const earlier = this.#stalls.filter((each) => each.position < position && partOf(each.test.id) === partOf(test.id));
    const tests = new Set(earlier.map((each) => each.test));
    return tests.has(test) || tests.size >= STALLS_MAX || earlier.some(({ endsPart }) => endsPart);
  }
}

/** A run without virtual time was cut off at a real limit. */
function isCostlyTimeout({ status, events, virtualMs, realClock }: RunResult): boolean {
  return status === 'timeout' && (events > CHEAP_EVENTS_MAX || virtualMs === 0 || realClock !== undefined);
}
