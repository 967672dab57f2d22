import { describe, test } from 'vitest';
import { expectKept, plansBorneBy, TRIALS } from '../lectures/compare/trials.ts';

describe.each(TRIALS.map((trial) => [trial.system.id, trial] as const))('%s keeps its promises', (_, trial) => {
  const plans = plansBorneBy(trial.system);
  test.each(plans)("under the plan '%s'", (faults) => expectKept(trial, faults));
});
