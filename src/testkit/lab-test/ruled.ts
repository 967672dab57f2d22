import type { Named, RulingName } from './during-run.ts';
import type { RunFailure, TestRun } from './test-run.ts';

/** What a ruling can make of a run before it is judged. */
export type Outcome =
  /** The status stays. The failure may get other words. */
  | { is: 'unchanged'; failure?: RunFailure }
  | { is: 'failed'; failure: RunFailure }
  /** No points are given or taken. */
  | { is: 'undecided'; failure: RunFailure };

/** The fields of a run that these rulings read and derive. */
export interface Ruled extends Pick<TestRun, 'failure' | 'findings' | 'rulings'> {
  status: string;
}

/** A copy of a run after a ruling, which has the ruling's name. */
export function ruled<Run extends Ruled>(
  run: Run,
  ruling: RulingName | Named,
  outcome: Outcome = { is: 'unchanged' },
): Run {
  const name = typeof ruling === 'string' ? ruling : ruling.name;
  const named = { ...run, rulings: [...new Set([...(run.rulings ?? []), name])] };
  switch (outcome.is) {
    case 'unchanged':
      return { ...named, failure: outcome.failure ?? run.failure };
    case 'failed':
      return { ...named, status: 'failed', failure: outcome.failure };
    case 'undecided':
      return { ...named, status: 'inconclusive', failure: { ...outcome.failure, rule: null } };
  }
}
