import { chooseRun } from '../../round/choose-run.ts';
import { findRun } from '../../round/find-run.ts';
import { replayPlan } from '../../round/plan/make-plan.ts';
import type { TestOptions } from '../../round/plan/options.ts';
import { withReuse } from '../../round/reuse.ts';
import { runPlanned } from '../screens/round/run-planned.ts';

/** `labs replay` runs what {@link chooseRun} finds. Returns the exit code. */
export async function runReplay(word: string | undefined, given: TestOptions): Promise<number> {
  const { tokenOrFile, options, workspace, finding } = chooseRun(word, given);
  const plan = replayPlan(findRun(workspace.config.course, tokenOrFile, given.machine), options, workspace);
  return (await withReuse(plan.settings, (reuse) => runPlanned(plan, { reuse, finding }))).exitCode;
}
