import { type ErrorPlace, LabsError } from '../base/errors.ts';
import { shownText } from '../base/shown-text.ts';
import { itBuilds } from '../contract/all-labs.ts';
import { showPlace } from '../submission/stack-map.ts';
import { naming } from '../testkit/lab-test/failure.ts';
import { EMPTY_RUN, type RunResult } from './run-result.ts';

/** Codes of the errors that a change of the submission can fix. */
const FAULTS = new Set([
  ...['build-error', 'build-limit', 'missing-export', 'load-error', 'no-entry', 'empty-submission'],
  // Of submissions in Go.
  ...[
    'missing-function',
    'missing-module',
    'no-go-mod',
    'bad-go-mod',
    'other-module-name',
    'refused-file',
    'refused-replace',
    'vet-error',
  ],
]);

const OF_ONE_LAB = [
  'newer-go',
  'unknown-go',
  'no-go-lab',
  'no-download',
  'build-budget',
  'not-simulated',
  'unguarded-code',
  'unproved-build-error',
  'unoffered-package',
];
/** Codes of the errors that the staff has to mend: this machine's Go and its modules, or the course's year or packages. */
const SET_UP = new Set(['no-go', 'old-go', 'no-machine', 'bad-go-setting', ...OF_ONE_LAB]);

/** Codes of the errors of a machine without processes, threads, memory, disk or time. A submission cannot raise them. */
const EXHAUSTED = new Set(['machine-exhausted', 'build-stopped', 'damaged-cache']);

const REASON_CHARS_MAX = 4_000;

/** Tells whether an error is the submission's fault, and not that of the command line. */
export function isSubmissionFault(error: unknown): error is LabsError {
  return error instanceof LabsError && FAULTS.has(error.code);
}

/** True for an error that concerns the code of one lab, so that the other labs can still be tested. */
export function concernsOneLab(error: unknown): error is LabsError {
  return isSubmissionFault(error) || (error instanceof LabsError && OF_ONE_LAB.includes(error.code));
}

/** True for an error after which the same code may still build, on a machine with more time or with a network. */
export function mayBuildElsewhere({ code }: LabsError): boolean {
  return ['no-download', 'build-budget', 'build-limit'].includes(code);
}

/** The status of the tests of code that could not be built or loaded. Only `build-error` costs points. */
export function unbuiltStatus({ code }: LabsError): RunResult['status'] {
  if (SET_UP.has(code)) return 'inconclusive';
  return EXHAUSTED.has(code) ? 'harness-error' : 'build-error';
}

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
): RunResult {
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
