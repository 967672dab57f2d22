import { shownPath } from '../../base/shown-path.ts';
import { hasExtraTests } from '../../labs/courses/suite.ts';
import type { TestOptions } from '../../plan/options.ts';
import { type Style, styleOf } from '../../plan/plan-reports.ts';
import { replayContext } from '../../plan/replay-context.ts';
import type { Workspace } from '../../plan/workspace.ts';
import type { RunContext } from '../../report/document.ts';
import { gradedPart } from '../../report/points.ts';

/** The facts for a run's document besides the results. */
export function runContext(options: TestOptions, workspace: Workspace): RunContext {
  const { config, submission } = workspace;
  const isForOthers = styleOf(options.reporter) === undefined || (options.output ?? options.report) !== undefined;
  return {
    course: {
      parts: config.course.parts.map(({ id }) => gradedPart(id, config)),
      rule: config.grade.rule,
      hints: config.hints,
      hasVerdicts: hasExtraTests(config.course),
    },
    submission: shownPath(submission.folder),
    replay: replayContext(options, workspace, isForOthers),
  };
}

/** Whoever looks at single runs gets the list, which has all details, and whose rows divide what the servers print. */
export function shownStyle({ reporter, isReplay, verbose, inspect, checkDeterminism }: TestOptions): Style | undefined {
  const style = styleOf(reporter);
  return style && (isReplay || verbose || inspect !== undefined || checkDeterminism) ? 'list' : style;
}

/** Tells whether somebody waits for a report of several runs, and no program reads their verdicts. */
export function isOnlyForPeople({ reporter, isReplay, checkDeterminism, output, report, html }: TestOptions): boolean {
  return styleOf(reporter) !== undefined && !isReplay && !checkDeterminism && (output ?? report ?? html) === undefined;
}

/** The default report shows one error in full. Every other output has the details of all. */
export function showsOneInFull(options: TestOptions): boolean {
  return shownStyle(options) === 'text' && (options.output ?? options.report ?? options.html) === undefined;
}
