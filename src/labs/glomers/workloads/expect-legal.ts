import type { Verdict } from '../../../checker/verdict.ts';
import type { Rule } from '../../../contract/contract.ts';
import { DURING_RUN } from '../../../testkit/lab-test/during-run.ts';
import { Inconclusive, PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { type Exchange, shownClash } from '../exchange.ts';

/** People do not read more requests than this. */
const WITNESS_MAX = 8;

/** Ends the test unless a checker has found the exchanges legal. */
export function expectLegal(
  verdict: Verdict,
  exchanges: readonly Exchange[],
  { property, message, expected }: { property: Rule; message: string; expected: string },
): void {
  if (verdict.outcome === 'ok') return;
  if (verdict.outcome === 'unknown') throw new Inconclusive(DURING_RUN.hardHistory, property, verdict.reason);
  const { culprits, witness } = verdict;
  // A stale read alone proves nothing: the witness has the write that it missed.
  const isAlone = culprits.length === 1 && witness.length <= WITNESS_MAX;
  const shown = isAlone ? [...witness.filter((place) => place !== culprits[0]), ...culprits] : culprits;
  const evidence = shownClash(shown.flatMap((place) => exchanges[place] ?? []));
  throw new PropertyViolated(property, {
    message: `${message} (anomaly: ${verdict.anomaly})`,
    expected,
    actual: `${verdict.reason}\nin brackets: the times of a request and its reply, in ms`,
    evidence,
  });
}

/** The times of a request for a checker, which prints them. They stay apart from those of the client's next request. */
export function timesOf({ callAt, returnAt, status }: Exchange): { callAt: number; returnAt?: number } {
  const rounded = { callAt: Math.ceil(callAt * 100) / 100, returnAt: Math.floor(returnAt * 100) / 100 };
  return status === 'open' ? { callAt: rounded.callAt } : rounded;
}
