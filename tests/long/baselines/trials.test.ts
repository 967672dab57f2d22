import { describe, test } from 'vitest';
import { expectKept, plansBorneBy, TRIALS } from './trials.ts';

describe.each(TRIALS.map((trial) => [trial.system.id, trial] as const))('%s keeps its promises', (_, trial) => {
  test.each(plansBorneBy(trial.system))("under the plan '%s'", (faults) => expectKept(trial, faults));
});
