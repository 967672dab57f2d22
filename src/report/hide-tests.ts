import { VERDICTS } from '../runner/verdict/points.ts';
import { EMPTY_RUN, type FinishedRun, type RunResult } from '../runner/verdict/run-result.ts';
import { isHidden } from '../testkit/lab-test/lab-test.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';

/** Tells whether a path in a report is that of a student's own file. */
export type IsOwnFile = (path: string) => boolean;

/** The kind of the failure of a hidden test, in reports. */
export const HIDDEN = 'hidden';

/** Causes that tell nothing about a test, and make the staff look at a submission. */
const CAUSES_KEPT: readonly RunFailure['cause'][] = ['nondeterministic', 'broke-protocol', 'exited', 'unconfirmed'];

const WITHHELD =
  'Errors in the staff’s files are not shown, because some tests are hidden. Run `go vet` with the handout’s unchanged tests.';

/**
 * A run as a student may see it, if the handout has hidden tests. Of such a test only the verdict is left: the code under
 * test could put its inputs into a message, a time, or the way in which it fails.
 */
export function forStudent(result: FinishedRun, isOwnFile: IsOwnFile): FinishedRun {
  const { plannedRun, run } = result;
  const ofBuild = run.failure?.kind === 'build' ? run.failure : undefined;
  // A program that the test starts may fail to build when the test has begun.
  const hasBegun = ofBuild === undefined || run.events > 0 || run.realClock !== undefined;
  if (isHidden(plannedRun.test) && hasBegun) return { ...result, run: verdictOnly(run) };
  return ofBuild === undefined ? result : { ...result, run: { ...run, failure: ownErrors(ofBuild, isOwnFile) } };
}

function verdictOnly({ status, failure, skip, realClock, lack, unlistedTests }: RunResult): RunResult {
  const hasFailed = VERDICTS[status] === 'failed';
  return {
    ...EMPTY_RUN,
    ...(skip && { skip }),
    // The code under test can choose the name of a program, and so the words of these two.
    ...(realClock && { realClock: 'the reason is hidden with the test' }),
    ...(lack && { lack: 'a feature of Linux' }),
    ...(unlistedTests && { unlistedTests }),
    status: hasFailed ? 'failed' : status,
    failure: failure && {
      kind: hasFailed ? 'safety' : 'harness',
      ...(failure.cause && CAUSES_KEPT.includes(failure.cause) && { cause: failure.cause }),
      rule: null,
      property: 'the test passes',
      statement: 'a hidden test shows only its verdict',
      message: hasFailed ? 'this hidden test failed' : 'this hidden test got no verdict',
      expected: '',
      actual: '',
      hint: '',
      atMs: 0,
      event: 0,
      stack: '',
      evidence: [],
    },
  };
}

/** The tests of a package are compiled together, so the build error of a public test may quote a hidden one, or its helpers. */
function ownErrors({ rootCause: _, ...failure }: RunFailure, isOwnFile: IsOwnFile): RunFailure {
  const censored = (text: string, instead: readonly string[]) => {
    let isShown = true;
    const lines = text.split('\n');
    const shown = lines.filter((line) => {
      const files = line.match(/[^\s("']+\.go(?=:\d)/g);
      // A line without a place continues the error above it.
      if (files !== null) isShown = files.every(isOwnFile) && (isShown || !line.startsWith('\t'));
      return isShown;
    });
    return [...shown, ...(shown.length < lines.length ? instead : [])].join('\n');
  };
  return {
    ...failure,
    message: censored(failure.message, ['the submission does not build']),
    actual: censored(failure.actual, [WITHHELD]),
    hint: censored(failure.hint, []),
    stack: censored(failure.stack, []),
  };
}
