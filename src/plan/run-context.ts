import { shownPath } from '../base/shown-path.ts';
import { hasExtraTests } from '../labs/courses/suite.ts';
import type { RunContext } from '../report/document.ts';
import { gradedPart } from '../report/graded-part.ts';
import type { Plan } from './plan.ts';
import { replayContext } from './replay-context.ts';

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
