import { basename, resolve } from 'node:path';
import { EMPTY_RUN } from '../../execution/run-result.ts';
import { hasExtraTests } from '../../labs/courses/suite.ts';
import type { CauseView, Status } from '../../pages/student-data.ts';
import { asideLines } from '../../report/asides.ts';
import { causeRows, reachOf } from '../../report/cause-text.ts';
import { type Cause, causesOf, labelOf, sentenceOf } from '../../report/causes.ts';
import { makeDocument } from '../../report/document.ts';
import { sentenceAt } from '../../report/place-text.ts';
import { gradedPart } from '../../report/points.ts';
import { verdictsText } from '../../report/verdicts.ts';
import { editorLink } from './problem.ts';
import type { Project } from './project.ts';
import { plannedRunOf, type Row } from './result-grid.ts';

/** The two verdicts and the causes of some tests, as `labs test` would report them. */
export function studentVerdicts(rows: readonly Row[], project: Project): Pick<Status, 'verdicts' | 'causes' | 'next'> {
  const { config, replay } = project;
  const results = rows
    .filter(({ lab }) => lab.problem === undefined)
    .flatMap(({ slots }) =>
      slots
        .filter(({ run, isExtra }) => run !== undefined || !isExtra)
        .map((slot) => ({
          plannedRun: plannedRunOf(slot),
          run: slot.run ?? { ...EMPTY_RUN, status: 'skipped' as const, failure: null },
        })),
    );
  const document = makeDocument(results, {
    course: {
      parts: config.course.parts.map(({ id }) => gradedPart(id, config)),
      rule: config.grade.rule,
      hints: config.hints === 'off' ? 'off' : 'rule',
      hasVerdicts: hasExtraTests(config.course),
    },
    submission: '',
    replay,
  });
  const found = causesOf(document);
  const hasEnded = results.length > 0 && results.every(({ run }) => run.status !== 'skipped');
  if (found.length > 0 || hasEnded) project.onReport?.(document, found);
  const causes = found.map((cause) => viewOf(cause, project.editor));
  const { verdicts } = document.summary;
  const asides = asideLines(document.parts.flatMap(({ tests }) => tests));
  return {
    verdicts: [...(verdicts ? [verdictsText(verdicts, '\n')] : []), ...asides].join('\n') || undefined,
    causes,
    next: causes.find(({ label }) => label === 'error')?.plannedRun,
  };
}

function viewOf(cause: Cause, editor: string): CauseView {
  const { place } = cause.failure.rootCause ?? {};
  return {
    label: labelOf(cause),
    sentence: sentenceAt(place, sentenceOf(cause)),
    place: place && `${basename(place.file)}:${place.line}`,
    lines: (cause.failure.rootCause?.lines ?? []).map(({ file, line, column, text, note, isGuess = false }) => ({
      place: `${basename(file)}:${line}`,
      link: `${editorLink(editor, resolve(file))}:${line}:${column}`,
      text,
      note,
      isGuess,
    })),
    rows: causeRows(cause),
    reach: reachOf(cause),
    plannedRun: {
      test: cause.run.id,
      seed: cause.run.seed,
      ...(cause.failure === cause.run.courseFailure && { variation: { checks: 'course' } }),
    },
  };
}
