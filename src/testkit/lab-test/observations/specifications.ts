// Results that the level of a lecturer's lab forbids, or its demand for convergence.

import { type ReturnedCall, returnsOf, type SuspectResult, showReturn } from './calls.ts';
import { kind } from './kind.ts';
import { isCut } from './queries.ts';

export const SPECIFICATIONS = {
  /** `reason` and `witness` are those of `labs check`. `last` is the call that has completed the anomaly. */
  anomaly: kind<{ level: string; anomaly: string; reason: string; witness: readonly string[]; last?: SuspectResult }>({
    words: ({ level, anomaly, reason, witness }) => ({
      message: `the clerks’ results violate ${level} (${anomaly})`,
      expected: '',
      actual: [reason, ...witnessLines(witness)].join('\n'),
    }),
    holdsIn: ({ last }, run) => last === undefined || returnsOf(last, run).length > 0,
  }),

  'diverged-reads': kind<SuspectResult & { other: ReturnedCall }>({
    words: ({ other, ...seen }) => ({
      message: `${seen.node} and ${other.node} still read different values after the faults have ended`,
      expected: 'the same result for every clerk',
      actual: [
        showReturn({ ...seen, result: seen.difference?.[1] ?? seen.result }),
        showReturn({ ...other, result: seen.difference?.[0] ?? other.result }),
        ...(seen.miscount?.times === 0 ? [`the first result lacks ${seen.miscount.item}`] : []),
      ].join('\n'),
    }),
    holdsIn: ({ other, ...seen }, run) =>
      (isCut(seen.result) || seen.result !== other.result) &&
      [seen, other].every((read) => returnsOf(read, run).length > 0),
  }),

  /** The call is the last of so many that have given up since the faults ended. */
  'gives-up': kind<ReturnedCall & { times: number }>({
    words: (seen) => ({
      message: `${seen.method}() keeps giving up although the faults have ended, so the model has no result to check`,
      expected: 'a result that says what has happened',
      actual: `${showReturn(seen)}, as the last of ${seen.times} attempts`,
    }),
    holdsIn: (seen, run) => returnsOf(seen, run).length > 0,
  }),

  /** The call is the last of so many that have aborted or given up since the faults ended. */
  'never-commits': kind<ReturnedCall & { use: 'read' | 'write'; times: number }>({
    words: (seen) => ({
      message: `no transaction that ${seen.use}s has committed, so the consistency level has nothing to check`,
      expected: 'a transaction without rivals commits once the faults have ended',
      actual: `${showReturn(seen)}, as the last of ${seen.times} attempts`,
      usualCauses: 'a server keeps the locks of a transaction that has ended; a conflict is found where there is none',
    }),
    holdsIn: (seen, run) => returnsOf(seen, run).length > 0,
  }),
};

/** A single operation is in the checker's reason already. */
function witnessLines(witness: readonly string[]): string[] {
  return witness.length > 1 ? ['witness, with times in ms:', ...witness] : [];
}
