// The marking: a test earns its points if it passes.

import { groupBy } from '../../base/group-by.ts';
import { earnedShare, outrankedVerdict, roundPoints, type ScoringRule, type Verdict } from './points.ts';
import { type FinishedRun, isLuckTrial, isVaried } from './run-result.ts';

export interface Marking {
  /** The tests, with the points that the config gives them. */
  parts: readonly { tests: readonly { id: string; points: number; isOptional?: boolean }[] }[];
  rule: ScoringRule;
}

export interface Worth {
  points: number;
  earned: number;
  /** True if the points are a bonus. */
  isOptional: boolean;
  /** The test's runs with this verdict have no say in its own. */
  outranked: Verdict | undefined;
}

/** Test id → its points, for the tests that have results. */
export function worthOf(results: readonly FinishedRun[], { parts, rule }: Marking): ReadonlyMap<string, Worth> {
  const listed = new Map(parts.flatMap(({ tests }) => tests.map((test) => [test.id, test])));
  return new Map(
    [...groupBy(results, ({ plannedRun }) => plannedRun.test.id)].map(([id, own]) => {
      const { points = 0, isOptional = false } = listed.get(id) ?? {};
      const statuses = own.flatMap(({ plannedRun, run }) =>
        isVaried(plannedRun) || isLuckTrial(plannedRun) ? [] : run.status,
      );
      // A test that has run only with another order of messages or goroutines keeps its points.
      const share = statuses.length === 0 ? 1 : (earnedShare(statuses, rule) ?? 0);
      return [
        id,
        { points, earned: roundPoints(points * share), isOptional, outranked: outrankedVerdict(statuses, rule) },
      ];
    }),
  );
}
