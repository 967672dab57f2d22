import { isAbsolute, resolve, sep } from 'node:path';
import { shownPath } from '../base/paths.ts';
import { shownLine } from '../base/shown-text.ts';
import { placesIn, type SourcePlace } from '../runner/submission/stack-map.ts';
import type { FailureReport } from './document.ts';
import type { ReportFacts } from './format.ts';
import { failureText } from './formats/list.ts';
import { accountOf, accountText, STUB } from './losses.ts';
import { PLAIN } from './quoted-code.ts';
import { kindWord } from './test-line.ts';
import { testName } from './test-name.ts';
import { costText, type TestOutcome } from './test-outcome.ts';

/** The outcome of a test in one line. */
export function outcomeLine(test: TestOutcome): string {
  return [verdictLine(test), ...test.asides].join('; ');
}

function verdictLine({ verdict, shown, passed, runs }: TestOutcome): string {
  const seeds = runs === 1 ? '' : `passed with ${passed === 0 ? 'none' : passed} of ${runs} seeds`;
  if (verdict === 'passed') return seeds || 'passed';
  const what =
    verdict === 'skipped'
      ? 'not run'
      : `${verdict === 'undecided' ? 'no verdict, not the submission’s fault: ' : ''}${shownLine(shown.failure?.message ?? shown.status)}`;
  return seeds === '' ? what : `${what} (${seeds})`;
}

/** The outcome of a test with all details. The first line gives the reason. */
export function outcomeText(test: TestOutcome): string {
  const details = failureText(test, PLAIN).trimEnd();
  if (details === '') return outcomeLine(test);
  return [
    details,
    ...test.asides.map((aside) => `  note      ${aside}`),
    ...(test.verdict === 'undecided' ? ['  verdict   none: this is not the submission’s fault'] : []),
  ].join('\n');
}

/** The outcome of a test as it is sent with a mark: only what its run shows. */
export function markedText(test: TestOutcome, { stubs }: ReportFacts): string {
  const { shown, verdict, passed, runs, asides } = test;
  if (shown.failure === null || verdict === 'passed') return outcomeLine(test);
  const isStub = verdict === 'failed' && stubs?.some(({ ids }) => ids.includes(test.id));
  const { headline, facts } = isStub ? STUB : accountOf(shown, shown.failure);
  return accountText({
    headline: `${test.id} (${costText([test])}): ${headline}`,
    facts: [
      ...facts,
      ...(passed > 0 ? [['seeds', `${passed} of ${runs} pass`] as const] : []),
      ...asides.map((aside) => ['note', aside] as const),
      ...(verdict === 'undecided' ? [['verdict', 'none: this is not the submission’s fault'] as const] : []),
    ],
  });
}

/**
 * What follows a test's id, in brackets: the name of its Go function, its kind, or `stricter check`.
 *
 * @param isGo true for code in Go, whose author knows the functions even if only our ports were graded.
 */
export function kindOf({ shown, isFurtherFailure }: TestOutcome, isGo = false): string {
  const name = ((isGo || shown.portOf !== undefined) && shown.goName) || testName(shown);
  const word = isFurtherFailure ? 'stricter check' : name === shown.id ? kindWord(shown) : name;
  return word ? ` [${word}]` : '';
}

/** The place in the submission's files that a test's failure came from; undefined when none is known. */
export function placeOf({ shown: { failure } }: TestOutcome): SourcePlace | undefined {
  return failure === null ? undefined : placeIn(failure);
}

/** @param root the folder that a format's paths begin in; by default the working directory. No place lies outside of it. */
export function placeIn(
  { rootCause, stack }: FailureReport,
  root?: ReportFacts['repository'],
): SourcePlace | undefined {
  const frames = stack.filter((frame) => /^(at|started by) /.test(frame)).join('\n');
  // A document's path is relative to the working directory, or absolute if the file lies outside.
  const fromRoot = (file: string) =>
    root === undefined ? file : shownPath(resolve(root.workingFolder, file), root.path);
  // A stack may also have the places of warnings, which prove nothing.
  const proved =
    rootCause && [rootCause.place ?? [], rootCause.lines.filter((each) => each.certainty === 'proved')].flat();
  return (proved ?? placesIn(frames))
    .map(({ file, line, column }) => ({ file: fromRoot(file).replaceAll(sep, '/'), line, ...(column && { column }) }))
    .find(({ file }) => !isAbsolute(file));
}
