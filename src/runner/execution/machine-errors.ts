import { EXIT } from '../../base/errors.ts';
import { MachineTrouble, scarceAddresses, troubleIn } from '../../base/machine-trouble.ts';
import { ruled } from '../verdict/ruling.ts';
import type { RunResult } from '../verdict/run-result.ts';

/**
 * The verdict on a run whose nodes are in a sandbox. A worker that dies has not died of the submission's code, which is
 * elsewhere. Neither that nor an exhausted machine may cost points.
 */
export function blameHarness(run: RunResult): RunResult {
  const { failure, digest } = run;
  if (failure === null) return run;
  if (digest === '') return asErrorOfLabs(run, `the process that judges the submission has ended: ${failure.message}`);
  if (failure.cause === 'killed')
    return asErrorOfLabs(run, `a signal from outside has ended the run: ${failure.actual}`);
  return failure.cause === 'not-started'
    ? asErrorOfLabs(run, 'this machine could not start the servers’ process')
    : run;
}

const MACHINE_HINT =
  'try again with fewer --jobs, or on a machine that is less busy; if that does not help, please report it';

/** Under `ulimit -v`, a lack of memory or the end of the servers' process says nothing about the submission. */
export function blameLimit(run: RunResult): RunResult {
  const trouble = run.status === 'oom' || run.failure?.cause === 'exited' ? scarceAddresses() : undefined;
  return trouble === undefined ? run : asErrorOfLabs(run, trouble.message, trouble.hint);
}

/** The error for a sandboxed process that has ended before it got any code. @param description ends with its last words. */
export function notStarted(description: string): MachineTrouble {
  const message = `this machine could not start the servers’ process: ${description}`;
  return troubleIn(description) ?? new MachineTrouble({ message, hint: MACHINE_HINT, exitCode: EXIT.harness });
}

/** A run whose failure says nothing about the submission. */
export function asErrorOfLabs(run: RunResult, message: string, hint = MACHINE_HINT): RunResult {
  if (run.failure === null) return run;
  const { cause: _, ...failure } = run.failure;
  return ruled(run, 'machine-error', {
    is: 'error of labs',
    failure: { ...failure, kind: 'harness', message, hint },
  });
}
