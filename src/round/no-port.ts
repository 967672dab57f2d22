import type { LabsError } from '../base/errors.ts';
import type { PlannedRun } from '../execution/plan.ts';
import type { FinishedRun } from '../execution/run-result.ts';
import { skippedResult } from '../execution/run-result.ts';
import type { Plan, PlannedTest } from '../plan/plan.ts';
import type { LabTest } from '../testkit/lab-test/lab-test.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';

/** The compiler's first error follows our heading. */
const REASON_LINES = 2;

/** Tells whether a test of the handout gives the verdict in place of a test of ours that cannot be built. It has to compile itself. */
export function standsInFor(original: LabTest, ours: LabTest): boolean {
  return original.lab === ours.entry && partOf(original.id) === partOf(ours.id);
}

/** Our tests whose place the plan's stand-ins can take. */
export function replaceableTests({ tests, standIns }: Plan): PlannedTest[] {
  return tests.filter((ours) => standIns.some(({ test }) => standsInFor(test, ours.test)));
}

/** The plan with its stand-ins among its tests. Undefined if it does not need them. */
export function withStandIns(plan: Plan, isUnbuilt: (ours: PlannedTest) => boolean): Plan | undefined {
  if (!replaceableTests(plan).some(isUnbuilt)) return undefined;
  return { ...plan, tests: [...plan.tests, ...plan.standIns], standIns: [] };
}

/** The result of a test of ours that has a stand-in. */
export function noPortResult(plannedRun: PlannedRun, { message }: LabsError): FinishedRun {
  const lines = message.split('\n').map((line) => line.trim().replace(/:$/, ''));
  const whyNoPort = lines.filter(Boolean).slice(0, REASON_LINES).join(': ');
  return { plannedRun, run: { ...skippedResult(plannedRun, 'no-port').run, whyNoPort } };
}
