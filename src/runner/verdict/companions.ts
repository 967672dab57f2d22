import type { Companions, Original } from '../../testkit/lab-test/original.ts';
import type { PlannedRun } from './run-result.ts';

/** The tests of the same package as one test, among those that a command judges and those that it does not. */
export function packageOf(test: Original, chosen: readonly Original[], ungraded: readonly Original[] = []): Companions {
  const namesIn = (tests: readonly Original[]) => [
    ...new Set(tests.filter((other) => other.package === test.package).map(({ name }) => name)),
  ];
  return { names: namesIn(chosen), ungraded: namesIn(ungraded) };
}

/**
 * The same for a test on the real clock. A public test never has a hidden one among its companions, because student code could
 * put hidden inputs into the public failure.
 */
export function companionsOf(
  test: Original,
  chosen: readonly Original[],
  ungraded: readonly Original[] = [],
): Companions {
  const fits = (other: Original) => other.hasRealClock && (test.isHidden || !other.isHidden);
  return packageOf(test, chosen.filter(fits), ungraded.filter(fits));
}

/** The tests that are not chosen, in the packages of those that are. */
export function ungradedBeside(chosen: readonly Original[], all: readonly Original[]): Original[] {
  const ids = new Set(chosen.map(({ id }) => id));
  const packages = new Set(chosen.map((test) => test.package));
  return all.filter((test) => packages.has(test.package) && !ids.has(test.id));
}

/**
 * A plan in which the tests on the real clock know their companions.
 *
 * @param all the handout's tests, for a command that grades. Other commands run only what is chosen, as `go test -run` does.
 */
export function withCompanions(plan: readonly PlannedRun[], all: readonly Original[] = []): PlannedRun[] {
  const chosen = [...new Set(plan.flatMap(({ test }) => test.original ?? []))];
  const ungraded = ungradedBeside(chosen, all);
  return plan.map((plannedRun) => {
    const { original } = plannedRun.test;
    return original?.hasRealClock ? { ...plannedRun, together: companionsOf(original, chosen, ungraded) } : plannedRun;
  });
}
