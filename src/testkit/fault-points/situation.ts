import type { Lab } from '../lab-test/define-test.ts';
import type { PreparedTest, ShortRun, ShortRuns } from '../lab-test/lab-test.ts';

const LIMITS = { virtualMs: 300_000 };

/** Plays a scenario of a lab as a short run. Its `what` is a clause for the student. */
export function situation<LabScenario>(
  lab: Lab<LabScenario>,
  scenario: { what: string } & Pick<ShortRun, 'property'> & NoInfer<LabScenario>,
): ShortRuns {
  const prepare: ShortRun['prepare'] = (world) => {
    const prepared = lab.prepare(world, scenario);
    const run: PreparedTest['run'] = (phase) => {
      phase.story = scenario.what;
      return prepared.run(phase);
    };
    return { ...prepared, run };
  };
  return () => [{ prepare, property: scenario.property, limits: LIMITS }];
}
