import { resolve } from 'node:path';
import { Chalk } from 'chalk';
import { uniqueBy } from '../../base/group-by.ts';
import { causeHeading, causeText } from '../../report/cause-text.ts';
import type { Cause } from '../../report/causes.ts';
import type { FailureReport, ReportDocument } from '../../report/document.ts';
import { reportText } from '../../report/formats/text.ts';
import { type JudgedTest, judge } from '../../report/judgement.ts';
import { placeIn } from '../../report/outcome-text.ts';
import { placesIn } from '../../submission/stack-map.ts';
import { certaintyWords } from '../../testkit/lab-test/certainty.ts';
import { raisedAt } from '../../testkit/lab-test/user-scenario.ts';
import type { Frame, Outcome } from './messages.ts';

const PLAIN = new Chalk({ level: 0 });

const NOT_RUN = 'not run to the end, because of another failure';

/** The judge's verdict on each test. Tests with one cause get the same error, which Vitest prints only once. */
export function outcomesFor(
  ids: readonly string[],
  document: ReportDocument,
  causes: readonly Cause[],
): Record<string, Outcome> {
  const { tests, exitCode } = judge(document);
  const whole = (): Outcome => ({ verdict: 'failed', message: reportText(document, PLAIN), frames: [] });
  const outcomeOf = (test: JudgedTest | undefined): Outcome => {
    // Vitest has no word for "passes so far", and a run that was not made might have failed.
    if (test?.verdict === 'passed')
      return test.isCutShort ? { verdict: 'skipped', reason: NOT_RUN } : { verdict: 'passed' };
    const isOwn = ({ id }: { id: string }): boolean => test?.runs.some((run) => run.id === id) ?? false;
    const cause = causes.find((each) => each.severity === 'error' && each.outcomes.some(isOwn));
    if (cause !== undefined) return { verdict: 'failed', message: messageOf(cause), frames: framesOf(cause.failure) };
    if (test !== undefined && test.verdict !== 'skipped') return whole();
    return { verdict: 'skipped', reason: test?.runs.find((run) => run.whyNoPort)?.whyNoPort ?? NOT_RUN };
  };
  const outcomes = new Map(
    ids.map((id) => [id, outcomeOf(tests.find(({ runs }) => runs.some((run) => run.id === id)))]),
  );
  // A test that is not listed, such as a stand-in, may be the only one to fail.
  if (exitCode !== 0 && ![...outcomes.values()].some(({ verdict }) => verdict === 'failed')) {
    const [first] = [...ids.filter((id) => outcomes.get(id)?.verdict === 'skipped'), ...ids];
    if (first !== undefined) outcomes.set(first, whole());
  }
  return Object.fromEntries(outcomes);
}

/** A line for each warning, with the command that explains it. */
export function warningsIn(causes: readonly Cause[]): string[] {
  return causes.flatMap((cause, place) =>
    cause.severity === 'warning' ? causeHeading(cause, PLAIN, undefined, `(labs explain ${place + 1})`) : [],
  );
}

function messageOf(cause: Cause): string {
  const { replay } = cause.failure;
  return [causeText(cause, { paint: PLAIN }), ...(replay === '' ? [] : [`  replay    ${replay}`])].join('\n');
}

/** Editors mark the first frame. So proved places come first, and a guess says that it is one. */
function framesOf(failure: FailureReport): Frame[] {
  const { rootCause, stack, scenario } = failure;
  const { excerpts = [], lines = [] } = rootCause ?? {};
  const frameOf = (method: string, place: { file: string; line: number; column?: number | undefined }): Frame => ({
    method,
    file: resolve(place.file),
    line: place.line,
    column: Math.max(place.column ?? 1, 1),
  });
  const proved = [
    raisedAt(failure),
    rootCause?.place ?? placeIn(failure),
    ...(failure.kind === 'crash' ? placesIn(stack.join('\n')) : []),
  ];
  const frames = [
    ...proved.flatMap((place) => (place === undefined ? [] : frameOf('', place))),
    ...[...excerpts, ...lines]
      .slice(0, proved.some(Boolean) ? 0 : 1)
      .map((place) => frameOf(certaintyWords('code', place), place)),
    ...(scenario === undefined ? [] : [frameOf('', scenario)]),
  ];
  return uniqueBy(frames, ({ file, line }) => `${file}:${line}`);
}
