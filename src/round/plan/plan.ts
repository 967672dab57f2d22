import { shownPath } from '../../base/paths.ts';
import { hasExtraTests } from '../../labs/courses/course.ts';
import type { RunContext } from '../../report/document.ts';
import { gradedPart } from '../../report/graded-part.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import type { NotBegun } from './not-begun.ts';
import { replayContext } from './replay-context.ts';
import type { Settings } from './settings.ts';
import type { Workspace } from './workspace.ts';

/** What a command is going to do. `labs test`, `--watch`, `ci`, `ui` and `list` all work from one. */
export interface Plan {
  readonly workspace: Workspace;
  readonly settings: Settings;
  /** In the order of the report. */
  readonly tests: readonly PlannedTest[];
  readonly notBegun: NotBegun;
  /** Sentences about the tests that the plan leaves out. */
  readonly notes: readonly string[];
}

export interface PlannedTest {
  readonly test: LabTest;
  /** The scheduler may leave out some of these, and add seeds. */
  readonly runs: readonly PlannedRun[];
  readonly points: number;
  /** False for a test that may fail in `labs ci`, or that `labs ui` only offers. */
  readonly isRequired: boolean;
}

export function runsOf({ tests }: Pick<Plan, 'tests'>): PlannedRun[] {
  return tests.flatMap(({ runs }) => runs);
}

/** Tells whether `--watch` goes on with the search after a round that has passed. */
export function searchesWhileIdle({ settings, workspace }: Plan): boolean {
  return settings.watches && settings.isBrief && !settings.searches && workspace.config.suite !== 'course';
}

/** The same plan with only the tests that have these ids. */
export function withOnlyTests(plan: Plan, ids: readonly string[]): Plan {
  return { ...plan, tests: plan.tests.filter(({ test }) => ids.includes(test.id)) };
}

/** The facts for a run's document besides the results. */
export function runContext({ settings, workspace }: Plan): RunContext {
  const { config, submission } = workspace;
  const isForOthers = settings.style === undefined || settings.reports.files.length > 0;
  return {
    course: {
      parts: config.course.parts.map(({ id }) => gradedPart(id, config)),
      rule: config.grade.rule,
      hints: config.hints,
      hasVerdicts: hasExtraTests(config.course),
    },
    submission: shownPath(submission.folder),
    replay: replayContext(settings.code, workspace, isForOthers),
  };
}
