import type { LabsError } from '../base/errors.ts';
import { groupBy } from '../base/group-by.ts';
import type { PlannedRun } from '../execution/plan.ts';
import type { FinishedRun } from '../execution/run-result.ts';
import { skippedResult } from '../execution/run-result.ts';
import { type Plan, runsOf } from '../plan/plan.ts';
import { runsOfOriginals } from '../plan/runs-for.ts';
import type { LabTest } from '../testkit/lab-test/lab-test.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';

/** The compiler's first error follows our heading. */
const REASON_LINES = 2;

/** Tells whether a test of the handout gives the verdict in place of a test of ours that cannot be built. It has to compile itself. */
export function standsInFor(original: LabTest, ours: LabTest): boolean {
  return original.lab === ours.entry && partOf(original.id) === partOf(ours.id);
}

/** The plan with the course's tests of MapReduce, which a whole part usually leaves out. Undefined if it needs no further test. */
export function withStandIns(plan: Plan, isUnbuilt: (run: PlannedRun) => boolean): Plan | undefined {
  const required = plan.settings.command === 'replay' ? [] : plan.tests.filter(({ isRequired }) => isRequired);
  const runs = runsOfOriginals(runsOf({ tests: required }).filter(isUnbuilt), plan, { buildsPlugins: true });
  const further = [...groupBy(runs, ({ test }) => test)]
    .filter(([test]) => !plan.tests.some((planned) => planned.test === test))
    .map(([test, runs]) => ({ test, runs, points: 0, isRequired: true }));
  return further.length === 0 ? undefined : { ...plan, tests: [...plan.tests, ...further] };
}

/** The result of such a test of ours. */
export function noPortResult(plannedRun: PlannedRun, { message }: LabsError): FinishedRun {
  const lines = message.split('\n').map((line) => line.trim().replace(/:$/, ''));
  const whyNoPort = lines.filter(Boolean).slice(0, REASON_LINES).join(': ');
  return { plannedRun, run: { ...skippedResult(plannedRun, 'no-port').run, whyNoPort } };
}
