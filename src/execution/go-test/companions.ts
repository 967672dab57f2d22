import type { Original } from '../../testkit/lab-test/original.ts';
import type { PlannedRun } from '../plan.ts';

/**
 * The functions that run in one process with a test on the real clock, with its own. A public test never has a hidden one
 * among them, because student code could put hidden inputs into the public failure.
 *
 * @param chosen the tests that the command runs.
 */
export function companionsOf(test: Original, chosen: readonly Original[]): string[] {
  const companions = chosen.filter(
    (other) => other.package === test.package && other.hasRealClock && (test.isHidden || !other.isHidden),
  );
  return [...new Set(companions.map(({ name }) => name))];
}

/** A plan in which the tests on the real clock know their companions. */
export function withCompanions(plan: readonly PlannedRun[]): PlannedRun[] {
  const chosen = [...new Set(plan.flatMap(({ test }) => test.original ?? []))];
  return plan.map((plannedRun) => {
    const { original } = plannedRun.test;
    return original?.hasRealClock ? { ...plannedRun, together: companionsOf(original, chosen) } : plannedRun;
  });
}
