import { uniqueBy } from '../../../base/group-by.ts';
import { unbuiltRun } from '../../../execution/unbuilt-run.ts';
import { judgeResult } from '../../../verdict/judge-results.ts';
import { type FinishedRun, isPending } from '../../../verdict/run-result.ts';
import type { PlanResult } from '../run-plan.ts';
import { playQuietly } from './play-quietly.ts';
import type { Side } from './with-code.ts';

const LOST = {
  problem: 'our tests no longer build',
  hint: 'the base requires our tests of this lab, too, so undo the edit that keeps them from building',
};
const UNTRIED = {
  problem: 'our tests do not build, and could not be tried on the base',
  hint: 'run the job again: the course’s tests may decide alone only if ours do not build on the base either',
};

/**
 * Our tests are normally skipped if only the course's tests build. Unless the base has the same trouble, they are undecided
 * instead: otherwise a change could get rid of them by renaming a method.
 */
export async function withLostPorts(
  base: Side,
  { results, isolation }: Pick<PlanResult, 'results' | 'isolation'>,
): Promise<FinishedRun[]> {
  const skipped = new Set(
    results.flatMap(({ plannedRun, run }) => (run.skipReason === 'no-port' ? plannedRun.test.id : [])),
  );
  const wanted = base.plan.tests.filter(({ test, isRequired }) => isRequired && skipped.has(test.id));
  const trials = uniqueBy(wanted, ({ test }) => test.entry).map((each) => ({ ...each, runs: each.runs.slice(0, 1) }));
  const { results: onBase } = await playQuietly(base, trials, { isolation });
  const tried = onBase.filter(({ run }) => !isPending(run) && run.status !== 'harness-error');
  return results.map((result) => {
    const planned = wanted.find(({ test }) => test.id === result.plannedRun.test.id);
    const trial = tried.find(({ plannedRun }) => plannedRun.test.entry === planned?.test.entry);
    if (planned === undefined || trial?.run.failure?.kind === 'build') return result;
    const { problem, hint } = trial ? LOST : UNTRIED;
    const run = unbuiltRun(`${problem}\n${result.run.whyNoPort}`, { hint });
    return judgeResult({ ...result, run }, { isLostSinceBase: true });
  });
}
