import { withCompanions } from '../../execution/go-test/companions.ts';
import { withHoldRuns } from '../../execution/holds/hold-runs.ts';
import { type PlannedRun, type PlanRequest, planRuns } from '../../execution/plan.ts';
import { runsBesidePorts } from '../../execution/runs-beside-ports.ts';
import { searchRun, withSearchRuns } from '../../execution/search/search-runs.ts';
import { seekingRaces } from '../../execution/seeking-races.ts';
import { parseSeed } from '../../execution/token.ts';
import { chooseTests } from '../../plan/choose-tests.ts';
import type { TestOptions } from '../../plan/options.ts';
import { parseCount } from '../../plan/parse-count.ts';
import type { Workspace } from '../../plan/workspace.ts';
import type { Submission } from '../../submission/submission.ts';
import { isSearch, partOf } from '../../testkit/lab-test/lab-test.ts';
import { gradedSeeds, withSeeds } from './graded-seeds.ts';

/**
 * The planned runs for the given parts and options. @throws LabsError for an unknown part or test, or an invalid seed or
 * count.
 */
export function planFor(
  parts: readonly string[],
  options: TestOptions,
  { config, submission }: Workspace,
): PlannedRun[] {
  const graded = gradedSeeds(options, config);
  const planned = planRuns({
    course: config.course,
    parts: chooseTests(parts, options.run, { config, submission }),
    pattern: options.test,
    suite: config.suite,
    seed: options.seed === undefined ? config.seed : parseSeed(options.seed),
    seeds:
      options.seeds === undefined
        ? (config.seeds ?? usualSeeds(options, submission))
        : parseCount('--seeds', options.seeds, 100_000),
  });
  const plannedRuns = withCompanions(graded === undefined ? planned : withSeeds(planned, graded));
  return seekingRaces(withFurtherRuns(plannedRuns, options, { config, submission }), config.race, submission.goVersion);
}

/** The runs of the handout's own tests that belong to a plan. Whoever repeats single runs gets no others. */
export function handoutRuns(
  plannedRuns: readonly PlannedRun[],
  options: TestOptions,
  { config }: Workspace,
): PlannedRun[] {
  if (!config.originals || options.isReplay || options.checkDeterminism) return [];
  const hasChosenSeeds = (options.seeds ?? config.seeds ?? config.grade.seeds) !== undefined;
  const runs = withCompanions(runsBesidePorts(plannedRuns, config.course, hasChosenSeeds));
  return wantsFurtherRuns(options, config) ? withHoldRuns(runs, () => 1) : runs;
}

/** The number of seeds when nobody has said it. It depends on no clock, so that a command has the same verdict everywhere. */
function usualSeeds(options: TestOptions, { slowness }: Submission): PlanRequest['seeds'] {
  // Whoever reads what servers print, or debugs, looks at one run.
  if (options.verbose || options.inspect !== undefined) return 1;
  return (part) => Math.ceil(part.seeds / slowness);
}

/** Whoever asks for one seed, or reads what servers print, wants one run of each test. */
function wantsFurtherRuns(options: TestOptions, { suite, seeds }: Workspace['config']): boolean {
  const chosenSeeds = options.seeds === undefined ? seeds : Number(options.seeds);
  return suite !== 'course' && chosenSeeds !== 1 && !options.verbose && options.inspect === undefined;
}

/** Adds the search, and in Go the runs with holds of goroutines, if the further checks are wanted. */
function withFurtherRuns(
  planned: PlannedRun[],
  options: TestOptions,
  { config, submission }: Pick<Workspace, 'config' | 'submission'>,
): PlannedRun[] {
  if (!wantsFurtherRuns(options, config)) return planned;
  const { course, suite } = config;
  const isGo = submission.language === 'Go';
  const named = planned.map((plannedRun) =>
    isSearch(plannedRun.test) ? searchRun(plannedRun.test, plannedRun.seed, isGo) : plannedRun,
  );
  const plannedRuns = withSearchRuns(named, course, suite, isGo);
  if (!isGo) return plannedRuns;
  const seeds = new Map(course.parts.map(({ id, seeds }) => [id, Math.ceil(seeds / submission.slowness)]));
  return withHoldRuns(plannedRuns, ({ id }) => seeds.get(partOf(id)) ?? 1);
}
