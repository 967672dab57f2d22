import { uniqueBy } from '../../../base/group-by.ts';
import type { FinishedRun } from '../../../execution/run-result.ts';
import { unbuiltRun } from '../../../execution/submission-fault.ts';
import type { PlanResult } from '../run-plan.ts';
import { playQuietly } from './play-quietly.ts';
import type { Side } from './with-code.ts';

const HINT = 'the base requires our tests of this lab, too, so undo the edit that keeps them from building';

/**
 * Our tests are normally skipped if only the course's tests build. If they do build on the base, they are undecided instead:
 * otherwise a change could get rid of them by renaming a method.
 */
export async function withLostPorts(
  base: Side,
  { results, isolation }: Omit<PlanResult, 'document'>,
): Promise<FinishedRun[]> {
  const skipped = new Set(
    results.flatMap(({ plannedRun, run }) => (run.skipReason === 'no-port' ? plannedRun.test.id : [])),
  );
  const wanted = base.plan.tests.filter(({ test, isRequired }) => isRequired && skipped.has(test.id));
  const trials = uniqueBy(wanted, ({ test }) => test.entry).map((each) => ({ ...each, runs: each.runs.slice(0, 1) }));
  const labs = (await playQuietly(base, trials, { isolation })).flatMap(({ plannedRun, run }) =>
    run.events > 0 ? plannedRun.test.entry : [],
  );
  const lost = wanted.flatMap(({ test }) => (labs.includes(test.entry) ? test.id : []));
  return results.map((result) => {
    if (!lost.includes(result.plannedRun.test.id)) return result;
    const run = unbuiltRun(`our tests no longer build\n${result.run.whyNoPort}`, { hint: HINT });
    return { ...result, run: { ...run, status: 'inconclusive' } };
  });
}
