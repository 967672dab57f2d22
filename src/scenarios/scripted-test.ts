import { HarnessBug } from '../base/assert.ts';
import { partOf, type ScriptedTest } from '../testkit/lab-test/lab-test.ts';
import type { UserScenario } from '../testkit/lab-test/user-scenario.ts';

/** The test that a user's script plays, outside of any course. `playableTest` adds what a worker needs to play it. */
export function scriptedTest(
  kind: ScriptedTest['kind'],
  scenario: UserScenario,
  ofLab: Pick<ScriptedTest, 'entry' | 'property' | 'alsoAbout'>,
): ScriptedTest {
  const { name, options, points = 0 } = scenario;
  return {
    kind,
    id: name,
    name,
    title: options.title ?? name.slice(partOf(name).length + 1).replaceAll('-', ' '),
    points,
    isExtra: kind === 'scenario',
    faults: options.unreliable ? ['unreliable network'] : [],
    ...ofLab,
    scenario,
    prepare: () => {
      throw new HarnessBug(`the scenario ${name} has not been made playable`);
    },
  };
}
