import { planRegrade } from '../../class/plan/plan-regrade.ts';
import { regradeConfig, withTrustedConfig } from '../../class/plan/regrade-config.ts';
import type { RegradeOptions } from '../../class/plan/regrade-options.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import { inTerm } from '../../class/term/conclude-run.ts';
import { TermFolder } from '../../class/term/term-folder.ts';
import { findAssignment } from '../../runner/config/assignments.ts';
import { concludePlan } from '../screens/grading/conclude-plan.ts';
import { runPlan } from '../screens/grading/run-plan.ts';

/**
 * `labs regrade` runs the selected submissions again. All others keep their results, and the old run is unchanged. In a
 * term, the new run takes the old one's place once it is complete. Returns the exit code.
 */
export async function runRegrade(path: string, given: RegradeOptions): Promise<number> {
  const old = RunFolder.open(path);
  const options = withTrustedConfig(old, given);
  const id = options.assignment ?? old.spec.assignment;
  const { config, warnings } = regradeConfig(old, options);
  const assignment = id === undefined ? undefined : findAssignment(config, id);
  let folder = options.out === undefined ? TermFolder.of(old) : undefined;
  if (options.assignment !== undefined) folder ??= TermFolder.prepare(options.out ?? 'labs-grades');
  const term = folder && { folder, config };
  return inTerm(term, async () => {
    const plan = planRegrade(old, { config, warnings, assignment, term }, options);
    return concludePlan(plan, await runPlan(plan));
  });
}
