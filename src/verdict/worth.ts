// The marking: a test earns its points if it passes.

import { groupBy } from '../base/group-by.ts';
import { earnedShare, outrankedVerdict, roundPoints, type ScoringRule, type Verdict } from './points.ts';
import { type FinishedRun, isLuckTrial, isVaried } from './run-result.ts';

export interface Marking {
  /** The tests, with the points that the config gives them. */
  parts: readonly { tests: readonly { id: string; points: number }[] }[];
  rule: ScoringRule;
}

export interface Worth {
  points: number;
  earned: number;
  /** The test's runs with this verdict have no say in its own. */
  outranked: Verdict | undefined;
}

/** Test id → its points, for the tests that have results. */
export function worthOf(results: readonly FinishedRun[], { parts, rule }: Marking): ReadonlyMap<string, Worth> {
  const pointsOf = new Map(parts.flatMap(({ tests }) => tests.map(({ id, points }) => [id, points])));
  return new Map(
    [...groupBy(results, ({ plannedRun }) => plannedRun.test.id)].map(([id, own]) => {
      const points = pointsOf.get(id) ?? 0;
      const statuses = own.flatMap(({ plannedRun, run }) =>
        isVaried(plannedRun) || isLuckTrial(plannedRun) ? [] : run.status,
      );
      // A test that has run only with another order of messages or goroutines keeps its points.
      const share = statuses.length === 0 ? 1 : (earnedShare(statuses, rule) ?? 0);
      return [id, { points, earned: roundPoints(points * share), outranked: outrankedVerdict(statuses, rule) }];
    }),
  );
}
