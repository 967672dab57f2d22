import { runPlan } from '../src/runner/execution/run-plan.ts';
import { VERDICTS } from '../src/runner/verdict/points.ts';

/** Makes runs until one fails, and returns its result. A run without a verdict catches nothing. */
export async function firstFailure(options) {
  // A bug that only gets advice is found, too.
  const strict = options.plannedRuns.map((plannedRun) => ({
    ...plannedRun,
    variation: { ...plannedRun.variation, checks: 'strict' },
  }));
  for (let plannedRuns = strict; plannedRuns.length > 0;) {
    const results = await runPlan({ ...options, plannedRuns, rules: { stopsAt: 'any' } });
    const failed = results.find(({ run }) => run.failure !== null && VERDICTS[run.status] === 'failed');
    if (failed !== undefined) return failed;
    plannedRuns = results.filter(({ run }) => run.status === 'skipped').map(({ plannedRun }) => plannedRun);
  }
  return undefined;
}
