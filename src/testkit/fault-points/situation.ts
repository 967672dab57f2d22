import type { Lab } from '../lab-test/define-test.ts';
import type { ShortRun, ShortRuns } from '../lab-test/lab-test.ts';
import { withStory } from '../search/define-search.ts';

const LIMITS = { virtualMs: 300_000 };

/** Plays a scenario of a lab as a short run. Its `what` is a clause for the student. */
export function situation<LabScenario>(
  lab: Lab<LabScenario>,
  scenario: { what: string } & Pick<ShortRun, 'property'> & NoInfer<LabScenario>,
): ShortRuns {
  const prepare = withStory(scenario.what, (world) => lab.prepare(world, scenario));
  return () => [{ prepare, property: scenario.property, limits: LIMITS }];
}
