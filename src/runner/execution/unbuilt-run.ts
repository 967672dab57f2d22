import type { ErrorPlace } from '../../base/errors.ts';
import { shownText } from '../../base/shown-text.ts';
import { itBuilds } from '../../testkit/contract/all-labs.ts';
import { naming } from '../../testkit/lab-test/failure.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { showPlace } from '../submission/stack-map.ts';
import { EMPTY_RUN, type RunResult } from '../verdict/run-result.ts';

const REASON_CHARS_MAX = 4_000;

/**
 * The run of any test of a submission that cannot be built or loaded.
 *
 * @param reason one line, followed by lines with details.
 * @param showFrom the folder to which the places in the run's stack are relative; absent: the working directory.
 */
export function unbuiltRun(
  reason: string,
  {
    hint = HINT,
    places = [],
    showFrom,
  }: { hint?: string | undefined; places?: readonly ErrorPlace[]; showFrom?: string } = {},
): RunResult & { failure: RunFailure } {
  const actual = reason.length > REASON_CHARS_MAX ? `${reason.slice(0, REASON_CHARS_MAX)} …` : reason;
  const [message = '', ...details] = actual.split('\n');
  return {
    ...EMPTY_RUN,
    status: 'build-error',
    failure: {
      kind: 'build',
      ...naming(itBuilds),
      message,
      expected: 'a module that can be run',
      actual: details.join('\n').trim() || message,
      hint,
      atMs: 0,
      event: 0,
      stack: places.map((place) => `at ${shownText(showPlace(place, showFrom))}`).join('\n'),
      evidence: [],
    },
  };
}

const HINT = '`labs test` says the same on your own machine: try it before you submit';
