import { shownLine } from '../../base/shown-text.ts';
import type { ComparedTest, RunCounts } from '../../report/base-schema.ts';
import { chanceOfExcess, SIGNIFICANCE } from '../../report/chance-of-excess.ts';
import type { TestReport } from '../../report/document.ts';
import { forStudent } from '../../report/hide-tests.ts';
import { VERDICTS } from '../../runner/verdict/points.ts';
import type { FinishedRun, PlannedRun, RunResult } from '../../runner/verdict/run-result.ts';
import { isHidden, isSearch } from '../../testkit/lab-test/lab-test.ts';
import type { PlanResult } from '../ci-result.ts';
import type { PlannedTest } from '../plan/plan.ts';
import { OUT_OF_TIME, playQuietly } from './play-quietly.ts';
import type { Side } from './with-code.ts';

/** With fewer runs on each side, even a test that always fails cannot be told from bad luck. */
const RUNS_MIN = 5;
/** While the base has not failed and the counts prove nothing, its runs are raised to these numbers. */
const BASE_RUNS = [15, 40, 100];
/** The job's own limit must not cost the report. After this time, the runs so far are compared. */
const TIME_MAX_MS = 180_000;
/** The comparison may take this many times as long as the tests of the change, so that the job takes less than three times as long. */
const TIME_SHARE = 1.5;
/** However quick these tests were, it has this time. A rare failure needs far more runs than any other. */
const TIME_MIN_MS = { usual: 3_000, inDoubt: 15_000 } as const;
const REASON_CHARS_MAX = 400;
const SEED_COUNT = 2 ** 32;

type SideName = 'change' | 'base';

/** A failing test with its results on both sides. */
interface Sample {
  planned: PlannedTest;
  change: FinishedRun[];
  base: FinishedRun[];
  /** Why some of its runs were not made. */
  trouble?: string;
}

export interface Comparison {
  tests: Omit<ComparedTest, 'isNewlyRequired' | 'setup'>[];
  /** True if some of the base's code does not build. */
  hasUnbuiltBase: boolean;
}

/**
 * Runs failing tests on the base's code: first with the same seeds, and then with further ones as far as needed. One proof of a
 * regression says more than a further run of each test, so the quickest test comes first, and the others get the time that is left.
 *
 * @param sides the same plan for both versions of the code, with only the failing tests.
 * @param results those of the change, which took `durationMs`.
 */
export async function compareFailures(
  sides: Record<SideName, Side>,
  { results, isolation, durationMs }: PlanResult & { durationMs: number },
): Promise<Comparison> {
  const limit = (minMs: number) =>
    AbortSignal.timeout(Math.ceil(Math.min(TIME_MAX_MS, Math.max(minMs, TIME_SHARE * durationMs))));
  const time = { first: limit(TIME_MAX_MS), usual: limit(TIME_MIN_MS.usual), inDoubt: limit(TIME_MIN_MS.inDoubt) };
  const samples = sides.change.plan.tests.map(
    (planned): Sample => ({ planned, change: resultsOf(planned, results), base: [] }),
  );
  const extender =
    (signal: AbortSignal) => async (side: SideName, some: Sample[], runsFor: (sample: Sample) => PlannedRun[]) => {
      const tests = some.map((sample) => ({ ...sample.planned, runs: runsFor(sample) }));
      const { results: more, trouble } = await playQuietly(sides[side], tests, { isolation, signal });
      for (const [at, sample] of some.entries()) {
        const made = resultsOf(sample.planned, more);
        sample[side].push(...made);
        if (trouble !== undefined && made.length < (tests[at]?.runs.length ?? 0)) sample.trouble ??= trouble;
      }
    };
  // The tests of a lab that does not build have one error, so one of them can answer for all.
  const representativeOf = (sample: Sample): Sample =>
    (isUnbuilt(sample.change) &&
      samples.find(({ planned, change }) => planned.test.entry === sample.planned.test.entry && isUnbuilt(change))) ||
    sample;
  // Among tests that fail at once, the plan's order is the better guess of what they cost on the base.
  const byCost = [...new Set(samples.map(representativeOf))].sort((a, b) => secondsPerRun(a) - secondsPerRun(b));
  for (const [some, signal] of [
    [byCost.slice(0, 1), time.first],
    [byCost.slice(1), time.usual],
  ] as const) {
    const extend = extender(signal);
    await extend('base', some, sameRuns);
    const open = some.filter(isOpen);
    for (const side of ['base', 'change'] as const)
      await extend(side, open, (sample) => furtherRuns(sample, side, RUNS_MIN));
  }
  for (const count of BASE_RUNS) {
    const doubtful = samples.filter((sample) => sample.trouble === undefined && isInDoubt(sample));
    await extender(time.inDoubt)('base', doubtful, (sample) => furtherRuns(sample, 'base', count));
  }
  return {
    tests: samples.map((sample) => {
      const representative = representativeOf(sample);
      const age = ageOf(representative);
      const reason = age === 'unknown' ? whyUnknown(representative, sides.base) : age === 'rare' && sample.trouble;
      return {
        id: sample.planned.test.id,
        age,
        change: countsOf(sample.change),
        base: countsOf(age === 'unknown' ? [] : sample.base),
        ...(reason && { reason }),
      };
    }),
    hasUnbuiltBase: samples.some(({ base }) => isUnbuilt(base)),
  };
}

/** Students read this, so it says no more about hidden tests than their own results do. */
function whyUnknown({ base, trouble }: Sample, { plan, tree }: Side): string {
  const hasHidden = plan.workspace.config.course.tests.some(isHidden);
  const found = base.find(({ run }) => run.status === 'build-error') ?? base[0];
  if (found === undefined)
    return trouble === undefined || (hasHidden && trouble !== OUT_OF_TIME) ? 'no run on the base has ended' : trouble;
  const { failure, status } = (hasHidden ? forStudent(found, () => false) : found).run;
  const texts = new Set(failure?.kind === 'build' ? [failure.message, failure.actual] : [failure?.message ?? status]);
  const what = status === 'build-error' ? 'the base does not build' : 'the base gets no verdict';
  return shownLine(tree.withCheckoutPaths(`${what}: ${[...texts].join(' ')}`), REASON_CHARS_MAX);
}

function secondsPerRun({ change }: Sample): number {
  return Math.floor(change.reduce((sum, { run }) => sum + run.durationMs, 0) / change.length / 1_000);
}

function isOpen(sample: Sample): boolean {
  return ageOf(sample) === 'rare' && !isSearch(sample.planned.test);
}

function isUnbuilt(results: readonly FinishedRun[]): boolean {
  return results.some(({ run }) => run.status === 'build-error');
}

/** A test that now fails in every run may have become worse, even if the base fails now and then. */
function isInDoubt(sample: Sample): boolean {
  const alwaysFails = ({ failed, runs }: RunCounts) => failed === runs;
  const mayBeWorse = alwaysFails(countsOf(sample.change)) && countsOf(sample.base).failed === 1;
  const age = ageOf(sample);
  if (isSearch(sample.planned.test)) return false;
  return age === 'rare' || (age === 'old' && mayBeWorse && !alwaysFails(countsOf(sample.base)));
}

function ageOf({ change, base }: Sample): ComparedTest['age'] {
  if (isUnbuilt(change) && countsOf(base).runs > 0) return isUnbuilt(base) ? 'old' : 'new';
  // The base may lack the lab, or need a package that the change has removed.
  return isUnbuilt(base) ? 'unknown' : failureAge(countsOf(change), countsOf(base));
}

function countsOf(results: readonly FinishedRun[]): RunCounts {
  const failed = results.filter(({ run }) => hasFailed(run)).length;
  return { failed, runs: failed + results.filter(({ run }) => run.status === 'passed').length };
}

/** A failure that plain Go does not confirm has no verdict, but the base still shows whether the change has brought it. */
export function hasFailed({ status, failure }: Pick<TestReport, 'status' | 'failure'> | RunResult): boolean {
  return VERDICTS[status] === 'failed' || failure?.cause === 'unconfirmed';
}

function resultsOf({ test }: PlannedTest, results: readonly FinishedRun[]): FinishedRun[] {
  return results.filter(({ plannedRun, run }) => plannedRun.test.id === test.id && run.status !== 'skipped');
}

/** The runs that were made, with those that the scheduler has added. A search chooses its own. */
function sameRuns({ planned, change }: Sample): PlannedRun[] {
  return isSearch(planned.test) ? [...planned.runs] : change.map(({ plannedRun: { isAdded: _, ...run } }) => run);
}

/** Runs like the first failing one, with the next seeds, that give a side `count` runs in all. */
function furtherRuns(sample: Sample, side: 'change' | 'base', count: number): PlannedRun[] {
  const failing = sample.change.find(({ run }) => hasFailed(run));
  if (failing === undefined) return [];
  const { isAdded: _, ...run } = failing.plannedRun;
  const used = new Set(sample[side].map(({ plannedRun }) => plannedRun.seed));
  return Array.from({ length: count }, (_, i) => (run.seed + i) % SEED_COUNT)
    .filter((seed) => !used.has(seed))
    .slice(0, Math.max(0, count - sample[side].length))
    .map((seed) => ({ ...run, seed }));
}

/**
 * Tells whether a change has caused a test's failures. An edit can change the runs of all seeds, so a seed that passes on the
 * base proves nothing by itself: only the rates of failure can be compared.
 */
export function failureAge(change: RunCounts, base: RunCounts): ComparedTest['age'] {
  if (base.runs === 0) return 'unknown';
  if (chanceOfExcess(change, base) <= SIGNIFICANCE) return 'new';
  return base.failed > 0 ? 'old' : 'rare';
}
