import type { CellRun } from './cell-run.ts';

/**
 * The verdict on a run whose nodes are in a jail. A worker that dies has not died of the submission's code, which is
 * elsewhere. Neither that nor an exhausted machine may cost points.
 */
export function blameHarness(run: CellRun): CellRun {
  const { failure, digest } = run;
  if (failure === null) return run;
  if (digest === '') return atFault(run, `the process that judges the submission has ended: ${failure.message}`);
  return failure.cause === 'not-started' ? atFault(run, 'this machine could not start the servers’ process') : run;
}

export const MACHINE_HINT =
  'try again with fewer --jobs, or on a machine that is less busy; if that does not help, please report it';

/** A run as a fault of the harness. */
export function atFault(run: CellRun, message: string): CellRun {
  if (run.failure === null) return run;
  const { cause: _, ...failure } = run.failure;
  return { ...run, status: 'harness-error', failure: { ...failure, kind: 'harness', message, hint: MACHINE_HINT } };
}
