import { noEffect } from '../../base/print-notes.ts';
import { type Course, testsOf } from '../../labs/courses/course.ts';
import { namesOneTest, testsCalled } from '../../runner/config/names.ts';
import { withHoldRuns } from '../../runner/execution/holds/hold-runs.ts';
import { type PlanRequest, withSeeds } from '../../runner/execution/plan.ts';
import { lacksSearch, searchRun, withSearchRuns, withSeedsInstead } from '../../runner/execution/search/search-runs.ts';
import { withCompanions } from '../../runner/verdict/companions.ts';
import { isVaried, type PlannedRun } from '../../runner/verdict/run-result.ts';
import { isSearch, type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { Plan } from './plan.ts';
import { seekingRaces } from './seeking-races.ts';
import { showsOneRun } from './settings.ts';
import type { Workspace } from './workspace.ts';

type Setting = Pick<Plan, 'workspace' | 'settings'>;

/** The runs of the tests that were chosen by name, with the search and the runs with holds if these are wanted. */
export function runsFor(tests: readonly LabTest[], setting: Setting): PlannedRun[] {
  const { config, submission } = setting.workspace;
  const { first, count = usualSeeds(setting), graded } = setting.settings.seeds;
  const seeded = withSeeds(tests, { course: config.course, seed: first, seeds: count });
  const all = setting.settings.command === 'ci' ? config.handout?.originals : [];
  const runs = withCompanions(graded === undefined ? seeded : withGradedSeeds(seeded, graded), all);
  const named = count === 1 ? runs : runs.map((each) => asSearchRun(each, submission.language === 'Go'));
  return seekingRaces(
    setting.settings.searches ? withFurtherRuns(named, setting) : named,
    config.race,
    submission.goVersion,
  );
}

/** A note if `--search` adds nothing to these runs. */
export function idleSearchNote(runs: readonly PlannedRun[], { settings, workspace }: Setting): string[] {
  const { course, suite } = workspace.config;
  // A handout's own test gets further seeds from the scheduler.
  const isSearched = (run: PlannedRun) =>
    isSearch(run.test) || isVaried(run) || run.test.original !== undefined || lacksSearch(run.test, course);
  const isIdle = settings.asksForSearch && !settings.watches && runs.length > 0;
  if (settings.searches) return noEffect(isIdle && !runs.some(isSearched), '--search', 'unless a whole part is tested');
  const isOfSuite = suite === 'course' && !runs.some(({ test }) => test.original);
  return [
    ...noEffect(isIdle && isOfSuite, '--search', "in the suite 'course'"),
    ...noEffect(isIdle && suite !== 'course', '--search', 'with --verbose or --inspect'),
  ];
}

/** The runs of the handout's tests for which some ports stand. Unless seeds are chosen, the scheduler adds the further ones. */
export function runsOfOriginals(chosen: readonly PlannedRun[], setting: Setting): PlannedRun[] {
  const { config } = setting.workspace;
  const { seeds, checksDeterminism } = setting.settings;
  if (!config.originals || checksDeterminism) return [];
  const { first, count = 1, graded = Array.from({ length: count }, (_, i) => first + i) } = seeds;
  const originals = originalsFor(new Set(chosen.map(({ test }) => test)), config.course);
  const runs = withCompanions(originals.flatMap((test) => graded.map((seed) => ({ test, seed }))));
  return setting.settings.searches ? withHoldRuns(runs, () => 1) : runs;
}

/**
 * Adds the handout's tests to ours. A long test then runs twice, so our version does without the race detector, which would
 * double its cost and changes no verdict. A test that was named by its id keeps the detector.
 */
export function withOriginals(
  ours: readonly PlannedRun[],
  originals: readonly PlannedRun[],
  { config: { course } }: Workspace,
  names: readonly string[],
): PlannedRun[] {
  const named = testsCalled(
    course,
    names.filter((name) => name.includes('/') && namesOneTest(course, name)),
  );
  const unwatched = new Set(
    originals.flatMap(
      ({ test }) => test.ports?.filter((port) => port.isLong && !port.isExtra && !named.includes(port)) ?? [],
    ),
  );
  return [
    ...ours.map((run) => (unwatched.has(run.test) && !isVaried(run) ? { ...run, seeksRaces: false } : run)),
    ...originals,
  ];
}

/** A name of a port also means its original. An original without a port is meant by all ports of its lab and part. */
function originalsFor(chosen: ReadonlySet<LabTest>, course: Course): LabTest[] {
  const isChosen = (test: LabTest) => chosen.has(test);
  return [...new Set([...chosen].filter(isPort).map(({ id }) => partOf(id)))].flatMap((part) => {
    const ofPart = testsOf(course, part).filter(isPort);
    return (course.unlisted ?? []).filter((test) => {
      const { id, original, entry, lab, ports = [] } = test;
      if (original === undefined || partOf(id) !== part || isChosen(test)) return false;
      // Plugins are built only for somebody who has named single tests.
      if (original.needsPlugins && (ofPart.every(isChosen) || entry.machine !== 'native')) return false;
      if (ports.length > 0) return ports.some(isChosen);
      return ofPart.every((port) => isChosen(port) || port.isChallenge || port.entry !== lab);
    });
  });
}

function isPort(test: LabTest): boolean {
  return !test.isExtra && !isSearch(test) && test.original === undefined;
}

/** The tests of a plan, each with these seeds. A search that was asked for by name keeps its own. */
function withGradedSeeds(plannedRuns: readonly PlannedRun[], seeds: readonly number[]): PlannedRun[] {
  return plannedRuns.flatMap((plannedRun, place) => {
    const { test } = plannedRun;
    if (isSearch(test)) return [plannedRun];
    return plannedRuns[place - 1]?.test === test ? [] : seeds.map((seed) => ({ test, seed }));
  });
}

/** The number of seeds when nobody has said it. It depends on no clock, so that a command has the same verdict everywhere. */
function usualSeeds({ settings, workspace }: Setting): PlanRequest['seeds'] {
  return showsOneRun(settings) ? 1 : (part) => Math.ceil(part.seeds / workspace.submission.slowness);
}

/** A search that was asked for by name has runs with holds, too. */
function asSearchRun(plannedRun: PlannedRun, isGo: boolean): PlannedRun {
  return isSearch(plannedRun.test) ? searchRun(plannedRun.test, plannedRun.seed, isGo) : plannedRun;
}

/** Adds the search, and in Go the runs with holds of goroutines. */
function withFurtherRuns(planned: readonly PlannedRun[], { workspace, settings }: Setting): PlannedRun[] {
  const { config, submission } = workspace;
  const { course, suite } = config;
  const isGo = submission.language === 'Go';
  const plannedRuns = withSearchRuns(
    settings.asksForSearch ? withSeedsInstead(planned, course) : planned,
    course,
    suite,
    isGo,
  );
  if (!isGo) return plannedRuns;
  const seeds = new Map(course.parts.map(({ id, seeds }) => [id, Math.ceil(seeds / submission.slowness)]));
  return withHoldRuns(plannedRuns, ({ id }) => seeds.get(partOf(id)) ?? 1);
}
