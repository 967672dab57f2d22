import type { LoadedConfig } from '../../config/load-config.ts';
import { testsOf } from '../../labs/courses/course.ts';
import { isInSuite } from '../../labs/courses/suite.ts';
import { type Cause, labelOf } from '../../report/causes.ts';
import type { NextStep } from '../../report/closing-lines.ts';
import type { ReportDocument } from '../../report/document.ts';
import { outcomesOf, type TestOutcome } from '../../report/test-outcome.ts';

/**
 * The commands with which a student goes on after a run.
 *
 * @param options the options with which a command finds the same code.
 */
export function nextSteps(
  document: ReportDocument,
  { course, suite }: LoadedConfig,
  options: readonly string[],
): NextStep[] {
  const outcomes = outcomesOf(document);
  const failed = outcomes.find(({ verdict }) => verdict === 'failed');
  if (failed !== undefined) return afterFailure(failed);
  const last = outcomes.at(-1);
  if (
    last === undefined ||
    course.makeTest !== undefined ||
    outcomes.some(({ verdict, skipped }) => verdict !== 'passed' || skipped)
  )
    return [];
  const step = (words: string, purpose: string) => ({ command: ['labs', words, ...options].join(' '), purpose });
  const ran = new Set(outcomes.map(({ id }) => id));
  if (!testsOf(course, last.part).every((test) => ran.has(test.id) || !isInSuite(test, suite))) {
    return [step(`test ${last.part}`, 'runs all tests of this part')];
  }
  const following = course.parts[course.parts.findIndex(({ id }) => id === last.part) + 1];
  const hasOriginals = testsOf(course, last.part).some(({ original }) => original);
  return [
    step(hasOriginals ? `test ${last.part} --seeds 20` : `fuzz ${last.part}`, 'searches for rarer failures'),
    ...(following === undefined ? [] : [step(`test ${following.id}`, `tests the next part (${following.title})`)]),
  ];
}

function afterFailure({ shown: { failure, events } }: TestOutcome): NextStep[] {
  // Code that does not build, or whose process was ended, leaves no events. Its failure has a hint.
  if (failure === null || events === 0) return [];
  const command = failure.replay.replace('labs replay', 'labs explain');
  return [{ command, purpose: 'shows what led to the failure' }];
}

/** The one command after a report of causes, which has been stored as the last one. */
export function nextStep(
  first: Cause | undefined,
  document: ReportDocument,
  config: LoadedConfig,
  options: readonly string[],
): NextStep[] {
  if (first === undefined) return nextSteps(document, config, options).slice(-1);
  const command = ['labs explain', ...options].join(' ');
  return first.run.events === 0 || first.failure.cause === 'broken-scenario'
    ? []
    : [{ command, purpose: `shows what led to this ${labelOf(first)}` }];
}
