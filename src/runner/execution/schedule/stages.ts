import { groupsOf } from '../../../base/group-by.ts';
import { raceIn } from '../../../testkit/lab-test/test-run.ts';
import { isVaried, type PlannedRun, type RunResult } from '../../verdict/run-result.ts';
import { ADDED_COURSE_SEEDS_MAX } from '../holds/hold-runs.ts';
import { MAX_SEED } from '../token.ts';
import { inTurns, type PartRuns } from './part-runs.ts';
import type { ScheduleRules } from './rules.ts';

export interface Stage {
  /** The stage's runs in one part. Those that an earlier stage has had are left out. */
  runs(part: PartRuns, rules: ScheduleRules): PlannedRun[];
  /** True for the first round of the course's tests, which goes on for a moment after one of them has failed. */
  isFirstRound?: true;
  /** True if the course's verdict waits for the stage, so that an error of our tests does not end it. */
  isForVerdict?: true;
  /** The work that it may spend in one part. Without it, all its runs are required. */
  budget?(part: PartRuns, rules: ScheduleRules): number | undefined;
}

/** The budgets of runs that cost no points, in units of work (`work.ts`). They depend on no clock, so a command makes the same runs everywhere. */
const WORK = {
  /** About two seconds of native runs. */
  moreSeeds: 250_000,
  /** The share of that which is kept for runs with holds. */
  holds: 100_000,
  luck: 30_000,
} as const;

/** These give the course's verdict. */
const OF_COURSE: readonly Stage[] = [
  { runs: courseTests, isFirstRound: true, isForVerdict: true },
  { runs: plannedCourseSeeds, isForVerdict: true },
  { runs: moreCourseSeeds, budget: moreSeedsBudget, isForVerdict: true },
];
const PORTS: Stage = { runs: (part, rules) => shortFirst(part.ports, rules) };
const STRICTER: Stage = { runs: (part, rules) => shortFirst(part.stricter, rules) };
const OTHER_SEEDS: Stage = { runs: ({ further }) => further.filter((each) => !isVaried(each)) };
/** Nothing from here on costs points. Only the seeds for luck need no request. */
const FURTHER: readonly Stage[] = [
  { runs: seedsForLuck, budget: () => WORK.luck },
  { runs: heldCourseSeeds, budget: holdsBudget },
  { runs: ({ further }) => further },
  { runs: rememberedFinds },
  { runs: search },
];

/**
 * All parts go through one stage before any begins the next. Once the handout's tests have passed, our versions of them seldom find an
 * error, so a command that stops at its first error puts these off.
 */
export function stagesFor({ stopsAt }: ScheduleRules): Stage[] {
  const ours = stopsAt === 'course' ? [STRICTER, PORTS] : [PORTS, STRICTER];
  return [...OF_COURSE, ...ours, OTHER_SEEDS, ...FURTHER];
}

/** Of 50 seeds, one shows a failure of 5 % with a chance of 92 %. */
const SEEDS_FOR_LUCK_MAX = 50;

/** Holds cost time, so a longer test might miss the two minutes that MIT's tester allows. */
const HELD_TEST_MS_MAX = 75_000;

/** The first test is the most basic one, so it stays first. */
function courseTests(part: PartRuns, rules: ScheduleRules): PlannedRun[] {
  const tests = part.originals.length > 0 ? part.originals : part.ports;
  return [...tests.slice(0, 1), ...shortFirst(tests.slice(1), rules)];
}

/** Only a terminal, which stops at its first error, gains from this order. */
function shortFirst(runs: PlannedRun[], { stopsAt }: ScheduleRules): PlannedRun[] {
  return stopsAt === 'course'
    ? runs.toSorted((a, b) => Number(a.test.isLong ?? false) - Number(b.test.isLong ?? false))
    : runs;
}

function plannedCourseSeeds({ further }: PartRuns): PlannedRun[] {
  return further.filter(({ test }) => test.original);
}

/**
 * Once a test has failed, the part's verdict is known. More seeds then only tell how often the failure comes. Originals that have
 * the points themselves get no more seeds than in grading.
 */
function moreCourseSeeds(part: PartRuns, { addsSeeds }: ScheduleRules): PlannedRun[] {
  if (!addsSeeds || part.ports.length === 0 || part.originals.some((each) => part.isPending(each))) return [];
  const failed = part.originals.filter((each) => part.hasFailed(each));
  const chosen = failed.length === 0 && addsSeeds === 'to all' ? part.originals : failed;
  const wanted = chosen.filter((each) => isNative(each) && !each.test.misfit);
  return seedsInTurns(part, wanted, ADDED_COURSE_SEEDS_MAX);
}

function moreSeedsBudget(part: PartRuns): number {
  return WORK.moreSeeds - (heldCourseSeeds(part).length > 0 ? WORK.holds : 0);
}

/** Holds look for what the course's tests have missed, so they wait until these pass. The cheapest test comes first. */
function heldCourseSeeds(part: PartRuns): PlannedRun[] {
  if (part.originals.some((each) => part.hasFailed(each))) return [];
  const byTest = groupsOf(part.held, ({ test }) => test).filter(([each]) => {
    const { events = 0, virtualMs = 0 } = part.resultsOf(each)[0]?.run ?? {};
    return events > 0 && virtualMs <= HELD_TEST_MS_MAX;
  });
  return inTurns(byTest.sort(([a], [b]) => part.workOf(a) - part.workOf(b)));
}

/** What the seeds without holds have left. */
function holdsBudget(part: PartRuns, { addsSeeds }: ScheduleRules): number | undefined {
  if (!addsSeeds) return undefined;
  const spent = part.originals.reduce((sum, each) => sum + (part.resultsOf(each).length - 1) * part.workOf(each), 0);
  return Math.max(WORK.holds, WORK.moreSeeds - spent);
}

function seedsForLuck(part: PartRuns, { seeksLuck }: ScheduleRules): PlannedRun[] {
  return (seeksLuck ? part.ports : []).flatMap((port) => {
    const made = part
      .resultsOf(port)
      .filter(({ plannedRun, run }) => !plannedRun.variation && run.status !== 'skipped');
    const passes = made.every(({ run }) => (run.courseStatus ?? run.status) === 'passed');
    if (!passes || part.isPending(port) || !made.some(({ run }) => failsStricterCheck(run))) return [];
    const lastSeed = Math.max(...made.map(({ plannedRun }) => plannedRun.seed));
    return addedSeeds(port, lastSeed, SEEDS_FOR_LUCK_MAX);
  });
}

function rememberedFinds(part: PartRuns, { remembered }: ScheduleRules): PlannedRun[] {
  return part.search.filter((each) => remembered?.has(each));
}

/** A part in which none of our tests passes is not searched, unless its search was asked for by name. */
function search(part: PartRuns): PlannedRun[] {
  const results = part.resultsOf(...part.ports, ...part.stricter);
  return part.search[0]?.steered && !results.some(({ run }) => run.status === 'passed') ? [] : part.search;
}

/** The cheapest test comes first. A run without events was not built, was cut off, or has waited for the real clock. */
function seedsInTurns(part: PartRuns, originals: readonly PlannedRun[], count: number): PlannedRun[] {
  const repeatable = originals.filter((each) => part.resultsOf(each)[0]?.run.events);
  return inTurns(
    repeatable.sort((a, b) => part.workOf(a) - part.workOf(b)).map((each) => addedSeeds(each, each.seed, count)),
  );
}

/** Results are looked up by their planned runs, so each added run is made only once. */
const added = new WeakMap<PlannedRun, Map<number, PlannedRun>>();

/** Runs of a test with the seeds after `lastSeed`, and only the course's checks. */
function addedSeeds(first: PlannedRun, lastSeed: number, count: number): PlannedRun[] {
  const { test } = first;
  const kind = test.original ? {} : ({ variation: { checks: 'course' }, stopsRepeats: true } as const);
  const bySeed = added.get(first) ?? new Map<number, PlannedRun>();
  added.set(first, bySeed);
  return Array.from({ length: count }, (_, index) => {
    const seed = (lastSeed + 1 + index) % (MAX_SEED + 1);
    const plannedRun = bySeed.get(seed) ?? { test, seed, isAdded: true, ...kind };
    bySeed.set(seed, plannedRun);
    return plannedRun;
  });
}

function isNative({ test }: PlannedRun): boolean {
  return test.entry.machine === 'native';
}

function failsStricterCheck({ failure, findings = [] }: RunResult): boolean {
  return (failure !== null && !raceIn(failure)) || findings.some(({ reason }) => reason === 'further check');
}
