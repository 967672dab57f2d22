import { known } from '../../base/assert.ts';
import { groupsOf } from '../../base/group-by.ts';
import type { Original } from '../../testkit/lab-test/original.ts';
import { packageOf, ungradedBeside } from '../verdict/companions.ts';
import { judgeResult } from '../verdict/judge-results.ts';
import { USUAL_BUDGET_MS } from '../verdict/plain-runs.ts';
import { refereeRuns, type TestRuns } from '../verdict/referee.ts';
import { type FinishedRun, isHeldOriginal, type PlannedRun, type RunResult } from '../verdict/run-result.ts';

/**
 * Makes the runs that the referee needs for the results of one command, and returns these results as they count.
 *
 * @param play makes runs that appear in no report.
 * @param all the handout's tests, with those that the command does not run.
 */
export async function askReferee(
  results: readonly FinishedRun[],
  play: (plannedRuns: readonly PlannedRun[]) => Promise<ReadonlyMap<PlannedRun, RunResult>>,
  {
    all = [],
    budgetMs = USUAL_BUDGET_MS,
  }: { all?: readonly Original[] | undefined; budgetMs?: number | undefined } = {},
): Promise<FinishedRun[]> {
  const withoutHolds = results.filter(({ plannedRun }) => !isHeldOriginal(plannedRun));
  const tests = groupsOf(withoutHolds, ({ plannedRun }) => plannedRun.test).flatMap((own) => {
    const { test } = own[0].plannedRun;
    if (test.original === undefined) return [];
    const bySeed = new Map(
      own.flatMap(({ plannedRun, run }) => (run.status === 'skipped' ? [] : [[plannedRun.seed, run]])),
    );
    const runs: TestRuns = {
      original: test.original,
      seeds: [...bySeed.keys()],
      withSeed: (seed) => bySeed.get(seed),
      plain: undefined,
      siblings: (): TestRuns[] => tests.filter(({ original }) => original.package === test.original?.package),
    };
    return { ...runs, labTest: test, bySeed };
  });
  const graded = tests.map(({ original }) => original);
  const ungraded = ungradedBeside(graded, all);
  for (let next = refereeRuns(tests); next.length > 0; next = refereeRuns(tests)) {
    const planned = next.map(({ test, seed, isPlain }) => ({
      test,
      plannedRun: {
        test: test.labTest,
        seed,
        ...(isPlain && { together: { ...packageOf(test.original, graded, ungraded), budgetMs } }),
      },
    }));
    const ended = await play(planned.map(({ plannedRun }) => plannedRun));
    for (const { test, plannedRun } of planned) {
      const run = known(ended.get(plannedRun), 'run for the referee');
      if (plannedRun.together) test.plain = run;
      else test.bySeed.set(plannedRun.seed, run);
    }
  }
  return results.map((result) => {
    const test = tests.find(({ labTest }) => labTest === result.plannedRun.test);
    return test && !isHeldOriginal(result.plannedRun) ? judgeResult(result, { referee: test }) : result;
  });
}
