import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import type { Variation } from '../../harness/variation.ts';
import { languageCalled } from '../../languages/list.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { type PlanRequest, withSeeds } from '../../runner/execution/plan.ts';
import { runPlan } from '../../runner/execution/run-plan.ts';
import type { ScheduleRules } from '../../runner/execution/schedule/rules.ts';
import type { LoadedSubmission } from '../../runner/submission/loaded-submission.ts';
import type { SourcePatch } from '../../runner/submission/source-patch.ts';
import { temporaryCopy } from '../../runner/submission/temporary-copy.ts';
import { VERDICTS, type Verdict, verdictOn } from '../../runner/verdict/points.ts';
import type { FinishedRun } from '../../runner/verdict/run-result.ts';
import type { Language } from '../../sdk/lab.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import { checkShortcuts, type PlaySolution, type ShortcutReport, SURVEY_SEED } from './check-shortcuts.ts';
import type { OwnBug } from './read-lab-bugs.ts';

/** A lecturer's lab in one of its languages. */
export interface CheckedLab {
  name: string;
  language: Language;
  /** It has the solution and the stubs. */
  folder: string;
  tests: readonly LabTest[];
  bugs: readonly OwnBug[];
  /** The ids of the students who take a shortcut. */
  shortcuts: readonly string[];
}

export interface CheckOptions {
  config: LoadedConfig;
  jobs: number;
  /** For the stubs and the bugs. */
  seeds: PlanRequest['seeds'];
  solutionSeeds: number;
  shortcutSeeds: number;
  onProgress(describe: () => string): void;
}

/** The result for a lab's solution, for its stubs or for one of its bugs. */
export interface Check {
  id: string;
  isOk: boolean;
  summary: string;
  /** The runs that should not have ended as they did. */
  problems: string[];
  /** Of the solution: the tests in which the checker may give up on a wrong result. */
  nearLimit?: string[];
  /** Of a student who does not do the lab. Only the lab's author knows what that student should earn, so the check passes. */
  shortcut?: ShortcutReport;
}

interface Play {
  /** As the progress names it. */
  id: string;
  seeds?: PlanRequest['seeds'];
  seed?: number;
  patches?: SourcePatch[];
  rules?: ScheduleRules;
  /** Of the first seed, and of all. */
  first?: Variation;
  variation?: Variation;
}

/** Tries a lab's solution and stubs unless `isOnlyBugs`, and then its bugs and shortcuts. Runs are judged as in grading. */
export async function* checkOwnLab(lab: CheckedLab, options: CheckOptions, isOnlyBugs: boolean): AsyncGenerator<Check> {
  const { config, jobs, solutionSeeds } = options;
  const { course, limits } = config;
  async function play(code: 'solution' | 'stubs', tests: readonly LabTest[], how: Play): Promise<FinishedRun[]> {
    const { id, seeds = options.seeds, patches = [], rules = {} } = how;
    const entries = [...new Set(tests.map(({ entry }) => entry))];
    const submission = await (code === 'stubs' && entries.some(({ companions }) => companions)
      ? loadStubsAboveSolution(lab, entries)
      : load(join(lab.folder, code), lab.language, entries, patches));
    const plannedRuns = withSeeds(tests, { course, seed: how.seed ?? 1, seeds }).map((each) => ({
      ...each,
      variation: { ...how.variation, ...(each.seed === 1 && how.first) },
    }));
    let done = 0;
    const onRun = (): void => {
      done++;
      options.onProgress(() => `${id}: ${done} of ${plannedRuns.length} runs`);
    };
    return runPlan({ submission, plannedRuns, jobs, limits, rules, consoleFd: undefined, judges: true, onRun });
  }

  if (!isOnlyBugs && solutionSeeds > 0) {
    const runs = await play('solution', lab.tests, {
      id: 'solution',
      seeds: solutionSeeds,
      first: { rehearsesChecker: true },
    });
    const problems = firstOfEachTest(runs, ['failed', 'undecided']).map(describeRun);
    const summary = `passes ${lab.tests.length - problems.length} of ${lab.tests.length} tests, in ${runs.length} runs`;
    const costly = runs.filter(({ run }) => run.isCheckerNearLimit).map(({ plannedRun }) => plannedRun.test.id);
    yield { id: 'solution', isOk: problems.length === 0, summary, problems, nearLimit: [...new Set(costly)] };
  }
  const graded = lab.tests.filter(({ points }) => points > 0);
  if (!isOnlyBugs) {
    const runs = await play('stubs', graded, { id: 'stubs', rules: { endsAtLimits: true } });
    const statusesOf = (test: LabTest) =>
      runs.flatMap(({ plannedRun, run }) => (plannedRun.test === test ? run.status : []));
    const unfailed = runs.filter(({ plannedRun }) => verdictOn(statusesOf(plannedRun.test)) !== 'failed');
    const problems = firstOfEachTest(unfailed, ['passed', 'undecided']).map(describeRun);
    const summary = `fail ${graded.length - problems.length} of ${graded.length} tests with points`;
    yield { id: 'stubs', isOk: problems.length === 0, summary, problems };
  }
  for (const { id, title, test, patches } of lab.bugs) {
    const tests = lab.tests.filter((each) => test === undefined || each.id === test);
    const runs = await play('solution', tests, { id, patches, rules: { stopsAt: 'any' } }).catch((error: unknown) => {
      if (error instanceof LabsError) error.message = `with the bug ${id}, ${error.message}`;
      throw error;
    });
    const [caught] = firstOfEachTest(runs, ['failed']);
    const summary = caught ? `fails ${caught.plannedRun.test.id}` : `is not caught by ${test ?? 'any test'}: ${title}`;
    const problems = caught ? [] : firstOfEachTest(runs, ['undecided']).map(describeRun);
    yield { id, isOk: caught !== undefined, summary, problems };
  }
  if (lab.shortcuts.length === 0) return;
  const playSolution: PlaySolution = (id, variation) =>
    play('solution', graded, {
      id,
      variation,
      rules: { endsAtLimits: true },
      ...(variation.surveys ? { seeds: 1, seed: SURVEY_SEED } : { seeds: options.shortcutSeeds }),
    });
  for await (const shortcut of checkShortcuts(graded, playSolution, lab.shortcuts)) {
    const { id, title, earned, points } = shortcut;
    yield { id, isOk: true, summary: `earns ${earned} of ${points} points if ${title}`, problems: [], shortcut };
  }
}

function load(
  folder: string,
  language: Language,
  entries: LabEntry[],
  patches: SourcePatch[],
): Promise<LoadedSubmission> {
  return languageCalled(language).workspaceAt(folder, {}).load(entries, { patches });
}

/** The code of a student who has solved the earlier labs, and has not begun this one. */
function loadStubsAboveSolution(
  { name, language, folder }: CheckedLab,
  entries: LabEntry[],
): Promise<LoadedSubmission> {
  const copy = temporaryCopy(join(folder, 'solution'));
  for (const path of languageCalled(language).placesOf(name))
    rmSync(join(copy, path), { recursive: true, force: true });
  cpSync(join(folder, 'stubs'), copy, { recursive: true, dereference: true });
  return load(copy, language, entries, []);
}

function firstOfEachTest(runs: readonly FinishedRun[], verdicts: readonly Verdict[]): FinishedRun[] {
  const matching = runs.filter(({ run }) => verdicts.includes(VERDICTS[run.status]));
  return matching.filter(({ plannedRun }, place) => matching[place - 1]?.plannedRun.test !== plannedRun.test);
}

export function describeRun({ plannedRun: { test, seed }, run }: FinishedRun): string {
  return `${test.id} at seed ${seed}: ${run.failure?.message ?? run.status}`;
}
