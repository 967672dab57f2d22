import { join } from 'node:path';
import { LabsError, orError } from '../../base/errors.ts';
import { listNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import { shownPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import { HANDOUT_COURSE, testsOf } from '../../labs/courses/course.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { findAssignment } from '../../runner/config/assignments.ts';
import { partsCalled, testsCalled } from '../../runner/config/names.ts';
import { type PlanRequest, requestedTests } from '../../runner/execution/plan.ts';
import { handoutsBelow } from '../../runner/submission/code-folders.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import { type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import { chooseTests } from './choose-tests.ts';
import { Gate, requiredParts } from './gate.ts';
import { ALL_BEGUN, notBegun } from './not-begun.ts';
import { noteYear } from './note-year.ts';
import type { PlanCommand, TestOptions } from './options.ts';
import { type Plan, type PlannedTest, runsOf } from './plan.ts';
import { pointToGoTest, unknownPackageNotes } from './point-to-go-test.ts';
import { idleSearchNote, runsFor, runsOfOriginals, withOriginals } from './runs-for.ts';
import { expandScenarioFiles, submittedNote } from './scenarios/names.ts';
import { originsFor } from './scenarios/origins.ts';
import { seekingRaces } from './seeking-races.ts';
import { settingsFor } from './settings.ts';
import { labTreeOf, lacksCode, openWorkspace, type Workspace } from './workspace.ts';

/** What the names of a command mean in a workspace. */
interface Choice {
  options: TestOptions;
  workspace: Workspace;
  /** Those that were typed, or else the command's default. */
  names: readonly string[];
  tests: readonly LabTest[];
}

type Setting = Pick<Plan, 'workspace' | 'settings'>;
type Selection = Pick<Plan, 'tests'> & Partial<Pick<Plan, 'notBegun' | 'notes'>>;

const NAMES_MAX = 10;

/**
 * Turns the names and options of a command, and the config, into its plan. Nothing is built.
 *
 * @param told the warnings about the config that the command has printed already.
 * @throws LabsError for a wrong name, option or config.
 */
export function makePlan(
  command: Exclude<PlanCommand, 'replay'>,
  typed: readonly string[],
  asked: TestOptions,
  told: readonly string[] = [],
): Plan {
  const given = command === 'ci' || command === 'list' ? { scenarios: originsFor(asked, command), ...asked } : asked;
  const opened = openWorkspace(given, told);
  const ofHandouts = otherHandoutNotes(command, opened);
  const choice = choose(command, expandScenarioFiles(typed, opened.config), given, opened);
  const { options, workspace } = choice;
  const setting = { workspace, settings: settingsFor(command, options, workspace) };
  const select = { test: forTest, ci: forCi, ui: forPage, list: forList }[command];
  const { tests, notBegun = ALL_BEGUN, notes = [] } = select(choice, setting);
  const narrowing = command === 'ci' ? (options.assignment ?? workspace.config.ci.parts) : options.run;
  const isAll = typed.includes('all') || (typed.length === 0 && narrowing === undefined);
  const leftOut = isAll
    ? [
        ...(setting.settings.style ? unknownPackageNotes(workspace) : []),
        ...HANDOUTS.describeLeftOut(workspace.config.leftOut),
      ]
    : [];
  // The summary of `labs ci` has this note.
  const ofScenarios = command === 'ci' ? [] : submittedNote(workspace.config.submittedScenarios);
  const ofSearch = idleSearchNote(runsOf({ tests }), setting);
  return {
    ...setting,
    tests,
    notBegun,
    notes: [...ofHandouts, ...ofScenarios, ...leftOut, ...hiddenPartNotes(choice), ...notes, ...ofSearch],
  };
}

/** The plan of `labs replay`, which makes just the run that it is given. */
export function replayPlan(run: PlannedRun, options: TestOptions, workspace: Workspace): Plan {
  const setting = { workspace, settings: settingsFor('replay', options, workspace) };
  const runs = seekingRaces([run], workspace.config.race, workspace.submission.goVersion);
  return { ...setting, tests: plannedTests(runs, setting), notBegun: ALL_BEGUN, notes: [] };
}

/** Names are those of the year's course. If they mean nothing that a handout has, they are that handout's own names. */
function choose(command: PlanCommand, typed: readonly string[], given: TestOptions, workspace: Workspace): Choice {
  const lookUp = (options: TestOptions, workspace: Workspace): Choice => {
    const { course, suite } = workspace.config;
    const names = command === 'ci' ? requiredNames(typed, options, workspace) : typed;
    noteYear([...names, ...(options.run === undefined ? [] : [options.run])], workspace.config);
    const listed = names.length > 0 ? names : ['all'];
    const parts = command === 'list' ? listed : chooseTests(names, options.run, workspace);
    const request = { course, parts, pattern: options.test, suite };
    // A platform would take an autograder's empty report for a score of 0.
    const isEmpty = !options.findCode && hasOnlyHidden(request);
    return { options, workspace, names, tests: isEmpty ? [] : requestedTests(request) };
  };
  const { config, submission } = workspace;
  const ofYear = orError(() => lookUp(given, workspace));
  if (config.originals && given.course === undefined && labTreeOf(submission) !== undefined && !hasCode(ofYear)) {
    const own = { ...given, course: HANDOUT_COURSE };
    const ofHandout = orError(() =>
      lookUp(own, openWorkspace({ ...own, submission: submission.folder }, config.warnings)),
    );
    if (!(ofHandout instanceof LabsError)) return ofHandout;
  }
  if (ofYear instanceof LabsError)
    throw pointToGoTest(ofYear, workspace, given.run === undefined ? typed : [given.run]);
  return ofYear;
}

/** A student's copy of a lab may have parts without any test. */
function hasOnlyHidden({ course, parts, pattern }: Omit<PlanRequest, 'seed' | 'seeds'>): boolean {
  return pattern === undefined && course.unlisted === undefined && testsCalled(course, parts).length === 0;
}

/** A note on each chosen part of that kind. */
function hiddenPartNotes({ names, options, workspace }: Choice): string[] {
  const { course } = workspace.config;
  if ((options.run ?? options.test ?? course.unlisted) !== undefined) return [];
  const named = names.flatMap((name) => name.split(',')).flatMap((name) => partsCalled(course, name.trim()));
  return (names.length === 0 || names.includes('all') ? course.parts : [...new Set(named)])
    .filter(({ id }) => testsOf(course, id).length === 0)
    .map(({ id }) => `part ${id} has no tests here; hidden tests run only in grading`);
}

function hasCode(choice: Choice | LabsError): boolean {
  if (choice instanceof LabsError) return false;
  const present = choice.workspace.submission.partsIn(choice.workspace.config.course);
  return choice.tests.some(({ id }) => present.includes(partOf(id)));
}

function requiredNames(
  typed: readonly string[],
  { assignment }: TestOptions,
  { config }: Workspace,
): readonly string[] {
  const named = [...typed, ...(assignment === undefined ? [] : findAssignment(config, assignment).parts)];
  return requiredParts(named, config);
}

function forTest({ tests, names, options }: Choice, setting: Setting): Selection {
  const runs = runsFor(tests, setting);
  const stubs = notBegun(runs, names, options, setting.workspace);
  // Whoever watches a stub is about to begin it.
  const skipsStubs = !options.watch || (stubs.hasStopped && stubs.plannedRuns.length < runs.length);
  const skipped = new Set(skipsStubs ? stubs.plannedRuns : []);
  const begun = runs.filter((each) => !skipped.has(each));
  return { ...withHandoutTests({ runs: begun, names }, setting), notBegun: skipsStubs ? stubs : ALL_BEGUN };
}

function forCi({ tests, names, options }: Choice, setting: Setting): Selection {
  const { config } = setting.workspace;
  const gate = new Gate(names, config);
  const { runs, notes } = gate.runsToMake(runsFor(tests, setting));
  const required = runs.filter(({ test }) => gate.counts(test.id));
  const optionalFiles = config.scenarioFiles?.filter(
    ({ isOwn, labFolder }) => isOwn && !labFolder && options.scenarios !== false && options.scenarios?.isOwnOptional,
  );
  const isRequired = ({ id, scenario }: LabTest): boolean =>
    optionalFiles?.some(({ script }) => script === scenario?.script)
      ? gate.isNamed(id)
      : gate.counts(id) || (scenario !== undefined && scenario.points === undefined);
  return { ...withHandoutTests({ runs, ports: required, names }, setting, isRequired), notes };
}

/** The page offers all parts. The tests that `labs test` would run come first. */
function forPage({ tests, names }: Choice, setting: Setting): Selection {
  const { course, suite } = setting.workspace.config;
  const named = runsFor(tests, setting);
  const taken = new Set(named.map(({ test }) => test));
  const parts = new Set(tests.map(({ id }) => partOf(id)));
  const all = requestedTests({
    course,
    parts: chooseTests(['all'], undefined, setting.workspace),
    pattern: undefined,
    suite,
  });
  const isNamed = ({ id }: LabTest) => names.length > 0 && parts.has(partOf(id));
  const runs = [...named, ...runsFor(all, setting).filter(({ test }) => !taken.has(test) && !isNamed(test))];
  return withHandoutTests({ runs, names }, setting, isNamed);
}

/** Our runs, and those of the handout's tests for which `ports` stand. */
function withHandoutTests(
  { runs, ports = runs, names }: { runs: PlannedRun[]; ports?: PlannedRun[]; names: readonly string[] },
  setting: Setting,
  isRequired?: (test: LabTest) => boolean,
): Selection {
  const all = withOriginals(runs, runsOfOriginals(ports, setting), setting.workspace, names);
  return { tests: plannedTests(all, setting, isRequired) };
}

/** A list has no search, and needs no Go. */
function forList({ tests }: Choice, setting: Setting): Selection {
  const runs = tests.map((test) => ({ test, seed: setting.settings.seeds.first }));
  return { tests: plannedTests([...runs, ...runsOfOriginals(runs, setting)], setting) };
}

function plannedTests(
  all: readonly PlannedRun[],
  { workspace: { config } }: Setting,
  isRequired: (test: LabTest) => boolean = () => true,
): PlannedTest[] {
  return [...groupBy(all, ({ test }) => test)].map(([test, runs]) => ({
    test,
    runs,
    points: config.parts[partOf(test.id)]?.tests[test.id] ?? 0,
    isRequired: isRequired(test),
  }));
}

/**
 * A note on the handouts below a workspace's folder that a command does not test.
 *
 * @throws LabsError if it has no other code to test. `labs ci` writes its reports all the same, and `labs list` needs no code.
 */
function otherHandoutNotes(command: PlanCommand, workspace: Workspace): string[] {
  const { submission } = workspace;
  const root = labTreeOf(submission)?.root;
  if (command === 'list' || (root === undefined && !lacksCode(workspace))) return [];
  const others = handoutsBelow(submission.folder)
    .filter((folder) => folder !== root && join(folder, 'src') !== root)
    .map((folder) => shownPath(folder));
  if (others[0] === undefined) return [];
  const names = listNames(others, NAMES_MAX);
  const hint = `go to the one that you mean, or name it: --submission ${shellWord(others[0])}`;
  if (root !== undefined || command === 'ci') return [`these handouts are not tested: ${names}; ${hint}`];
  throw new LabsError('several-folders', `there are several handouts below this folder: ${names}`, { hint });
}
