import type { LabsError } from '../base/errors.ts';
import type { Plan } from '../plan/plan.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';
import { type LabTest, partOf } from '../testkit/lab-test/lab-test.ts';
import { concernsOneLab } from '../verdict/build-errors.ts';
import { type FinishedRun, type PlannedRun, skippedResult } from '../verdict/run-result.ts';

export type BuildErrors = ReadonlyMap<LabEntry, unknown>;

/** The compiler's first error follows our heading. */
const REASON_LINES = 2;

/** Tells whether a test of the handout gives the verdict in place of a test of ours that cannot be built. It has to compile itself. */
export function standsInFor(original: LabTest, ours: LabTest): boolean {
  return original.lab === ours.entry && partOf(original.id) === partOf(ours.id);
}

/** The labs whose tests the plan's stand-ins can replace. */
function replaceableLabs({ tests, standIns }: Plan): LabEntry[] {
  const ours = tests.filter((each) => standIns.some(({ test }) => standsInFor(test, each.test)));
  return [...new Set(ours.map(({ test }) => test.entry))];
}

/** The plan with its stand-ins among its tests if our tests do not build, and otherwise the same plan. */
export function withStandIns(plan: Plan, errors: BuildErrors): Plan {
  const isNeeded = replaceableLabs(plan).some((lab) => {
    const error = errors.get(lab);
    // The course's tests would meet an error of the compiler in the student's files, too.
    return concernsOneLab(error) && error.code !== 'build-error';
  });
  return isNeeded ? { ...plan, tests: [...plan.tests, ...plan.standIns], standIns: [] } : plan;
}

/** Makes the builds on which {@link withStandIns} depends, so that the plan is final before its first run. */
export async function finalPlan(plan: Plan, builds: { errorOf(lab: LabEntry): Promise<unknown> }): Promise<Plan> {
  const errors = new Map<LabEntry, unknown>();
  for (const lab of replaceableLabs(plan)) errors.set(lab, await builds.errorOf(lab));
  return withStandIns(plan, errors);
}

/** The result of a test of ours that has a stand-in. */
export function noPortResult(plannedRun: PlannedRun, { message }: LabsError): FinishedRun {
  const lines = message.split('\n').map((line) => line.trim().replace(/:$/, ''));
  const whyNoPort = lines.filter(Boolean).slice(0, REASON_LINES).join(': ');
  return { plannedRun, run: { ...skippedResult(plannedRun, 'no-port').run, whyNoPort } };
}
