import type { RunFailure } from '../../testkit/lab-test/test-run.ts';

/** The texts of labs 0.1.0 and 0.2.0, whose failures have no cause. They stay as they are when today's are reworded. */
const PROCESS_ENDED = 'the servers’ process ended';
const EXITED = /^the (worker )?process ended with /;

/** A failure from a journal of any version, with the fields that it has today. */
export function migratedFailure(failure: RunFailure): RunFailure {
  const migrated = { ...failure, rule: failure.rule ?? null, evidence: failure.evidence ?? [] };
  if (failure.cause !== undefined || failure.message !== PROCESS_ENDED) return migrated;
  return { ...migrated, cause: EXITED.test(failure.actual) ? 'exited' : 'broke-protocol' };
}
