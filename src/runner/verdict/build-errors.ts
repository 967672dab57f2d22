import { LabsError } from '../../base/errors.ts';
import { ruled } from './ruling.ts';
import type { RunResult } from './run-result.ts';

/** Codes of the errors that a change of the submission can fix. */
const OF_SUBMISSION = new Set([
  ...['build-error', 'build-limit', 'missing-export', 'load-error', 'no-entry', 'empty-submission'],
  // Of submissions in Go.
  ...[
    'missing-function',
    'no-lab-package',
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
  'missing-module',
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

/** Tells whether an error comes from the submission, and not from the command line. */
export function isSubmissionError(error: unknown): error is LabsError {
  return error instanceof LabsError && OF_SUBMISSION.has(error.code);
}

/** True for an error that concerns the code of one lab, so that the other labs can still be tested. */
export function concernsOneLab(error: unknown): error is LabsError {
  return isSubmissionError(error) || (error instanceof LabsError && OF_ONE_LAB.includes(error.code));
}

/** True for an error after which the same code may still build, on a machine with more time or with a network. */
export function mayBuildElsewhere({ code }: LabsError): boolean {
  return ['no-download', 'build-budget', 'build-limit'].includes(code);
}

/** Tells whether code that could not be built or loaded loses its points. */
export function costsPoints({ code }: LabsError): boolean {
  return !SET_UP.has(code) && !EXHAUSTED.has(code);
}

/** The verdict on the tests of such code. */
export function judgeUnbuilt(run: RunResult, error: LabsError): RunResult {
  if (run.failure === null || costsPoints(error)) return run;
  return SET_UP.has(error.code)
    ? ruled(run, 'broken-set-up', { is: 'undecided', failure: run.failure })
    : ruled(run, 'machine-error', { is: 'error of labs', failure: run.failure });
}
