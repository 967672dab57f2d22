import { evidence, type Sighting } from '../../testkit/lab-test/evidence.ts';
import type { FailureDetails } from '../../testkit/lab-test/failure.ts';
import type { CommandLog } from './command-log.ts';

/** The index that `start()` returned for a command, and the step in which it did. */
export interface StartPromise {
  index: number;
  returned: Sighting | undefined;
}

/**
 * Tells of a command that was applied at an index which `start()` never returned for it. The test looks only at the returned index.
 *
 * @param command as JSON. @param appliedBefore the last applied index before the first proposal.
 */
export function misplacedCommand(
  log: CommandLog,
  command: string,
  { promises, appliedBefore }: { promises: readonly StartPromise[]; appliedBefore: number },
): FailureDetails | undefined {
  const [first] = promises;
  for (let index = appliedBefore + 1; first !== undefined && index <= log.lastIndex; index++) {
    if (log.commandAt(index) !== command) continue;
    if (promises.some((promise) => promise.index === index)) return undefined;
    const returns = `returns index ${first.index} for ${command}, which is applied at index ${index}`;
    return {
      kind: 'misplaced-command',
      ...log.entryAt(index),
      promised: first.index,
      cause: 'ignored-value',
      evidence: first.returned === undefined ? [] : [evidence('consequence', first.returned, returns)],
    };
  }
  return undefined;
}
