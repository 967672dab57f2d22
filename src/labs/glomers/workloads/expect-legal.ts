import type { Rule } from '../../../base/contract.ts';
import type { Verdict } from '../../../checker/verdict.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { Inconclusive } from '../../../testkit/lab-test/inconclusive.ts';
import { type Exchange, seen, shownClash } from '../client.ts';

/** People do not read more requests than this. */
const WITNESS_MAX = 8;

/** Ends the test unless a checker has found the exchanges legal. */
export function expectLegal(
  verdict: Verdict,
  exchanges: readonly Exchange[],
  property: Rule,
  about: { level: string } | { key: number },
): void {
  if (verdict.outcome === 'ok') return;
  if (verdict.outcome === 'unknown')
    throw new Inconclusive(property, { kind: 'undecided-history', reason: verdict.reason });
  const { culprits, witness } = verdict;
  // A stale read alone proves nothing: the witness has the write that it missed.
  const isAlone = culprits.length === 1 && witness.length <= WITNESS_MAX;
  const shown = isAlone ? [...witness.filter((place) => place !== culprits[0]), ...culprits] : culprits;
  const at = (places: readonly number[]) => places.flatMap((place) => exchanges[place] ?? []);
  throw new PropertyViolated(property, {
    kind: 'illegal-replies',
    ...about,
    anomaly: verdict.anomaly,
    reason: verdict.reason,
    exchanges: at([...new Set([...culprits, ...witness])].slice(0, WITNESS_MAX)).map(seen),
    evidence: shownClash(at(shown)),
  });
}

/** The times of a request for a checker, which prints them. They stay apart from those of the client's next request. */
export function timesOf({ callAt, returnAt, status }: Exchange): { callAt: number; returnAt?: number } {
  const rounded = { callAt: Math.ceil(callAt * 100) / 100, returnAt: Math.floor(returnAt * 100) / 100 };
  return status === 'open' ? { callAt: rounded.callAt } : rounded;
}
