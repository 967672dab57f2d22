import type { PlannedRun } from '../../../execution/plan.ts';
import type { FinishedRun, RunResult } from '../../../execution/run-result.ts';
import type { PlannedTest } from '../../../plan/plan.ts';
import type { ComparedTest, RunCounts } from '../../../report/base-schema.ts';
import type { TestReport } from '../../../report/document.ts';
import { VERDICTS } from '../../../report/points.ts';
import { isSearch } from '../../../testkit/lab-test/lab-test.ts';
import type { PlanResult } from '../run-plan.ts';
import { failureAge } from './failure-age.ts';
import { playQuietly } from './play-quietly.ts';
import type { Side } from './with-code.ts';

/** With fewer runs on each side, even a test that always fails cannot be told from bad luck. */
const RUNS_MIN = 5;
/** While the base has not failed and the counts prove nothing, its runs are raised to these numbers. */
const BASE_RUNS = [15, 40, 100];
/** The job's own limit must not cost the report. After this time, the runs so far are compared. */
const TIME_MAX_MS = 180_000;
const SEED_COUNT = 2 ** 32;

/** A failing test with its results on both sides. */
interface Sample {
  planned: PlannedTest;
  change: FinishedRun[];
  base: FinishedRun[];
}

/**
 * Runs failing tests on the base's code: first with the same seeds, and then with further ones as far as needed.
 *
 * @param sides the same plan for both versions of the code, with only the failing tests.
 * @param results those of the change.
 */
export async function compareFailures(
  sides: Record<'change' | 'base', Side>,
  { results, isolation }: PlanResult,
): Promise<Omit<ComparedTest, 'isNewlyRequired' | 'setup'>[]> {
  const tools = { isolation, signal: AbortSignal.timeout(TIME_MAX_MS) };
  const samples = sides.change.plan.tests.map(
    (planned): Sample => ({ planned, change: resultsOf(planned, results), base: [] }),
  );
  const extend = async (side: 'change' | 'base', some: Sample[], runsFor: (sample: Sample) => PlannedRun[]) => {
    const tests = some.map((sample) => ({ ...sample.planned, runs: runsFor(sample) }));
    const more = await playQuietly(sides[side], tests, tools);
    for (const sample of some) sample[side].push(...resultsOf(sample.planned, more));
  };
  await extend('base', samples, sameRuns);
  const open = samples.filter((sample) => ageOf(sample) === 'rare' && !isSearch(sample.planned.test));
  // If the time does not suffice for all tests, one proof of a regression says more than a further run of each.
  open.sort((a, b) => msPerRun(a) - msPerRun(b));
  for (const some of [open.slice(0, 1), open.slice(1)])
    for (const side of ['base', 'change'] as const)
      await extend(side, some, (sample) => furtherRuns(sample, side, RUNS_MIN));
  for (const count of BASE_RUNS)
    await extend('base', samples.filter(isInDoubt), (sample) => furtherRuns(sample, 'base', count));
  return samples.map((sample) => ({
    id: sample.planned.test.id,
    age: ageOf(sample),
    change: countsOf(sample.change),
    base: countsOf(ageOf(sample) === 'unknown' ? [] : sample.base),
  }));
}

function msPerRun({ change, base }: Sample): number {
  const all = [...change, ...base];
  return all.reduce((sum, { run }) => sum + run.durationMs, 0) / all.length;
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
  const isUnbuilt = (results: FinishedRun[]) => results.some(({ run }) => run.status === 'build-error');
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
