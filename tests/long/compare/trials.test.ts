import { describe, test } from 'vitest';
import { everyNth, sampled } from '../../gate.ts';
import { expectKept, plansBorneBy, TRIALS } from './trials.ts';

describe.each(TRIALS.map((trial) => [trial.system.id, trial] as const))('%s keeps its promises', (_, trial) => {
  const plans = sampled(plansBorneBy(trial.system), everyNth(5));
  test.each(plans)("under the plan '%s'", (faults) => expectKept(trial, faults));
});
