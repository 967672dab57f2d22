import type { Lab } from '../lab-test/define-test.ts';
import { SHORT_RUN } from '../lab-test/failure.ts';
import type { FinalPhase } from '../lab-test/final-phase.ts';
import type { ShortRun, ShortRuns } from '../lab-test/lab-test.ts';

const LIMITS = { virtualMs: 300_000 };

/** Plays a scenario of a lab as a short run. Its `what` is a clause for the student. */
export function situation<LabScenario>(
  lab: Lab<LabScenario>,
  scenario: { what: string } & Pick<ShortRun, 'property'> & NoInfer<LabScenario>,
): ShortRuns {
  const prepare: ShortRun['prepare'] = (world) => {
    const prepared = lab.prepare(world, scenario);
    const run = (phase: FinalPhase) => {
      phase.note = `${SHORT_RUN}${scenario.what}`;
      return prepared.run(phase);
    };
    return { ...prepared, run };
  };
  return () => [{ prepare, property: scenario.property, limits: LIMITS }];
}
