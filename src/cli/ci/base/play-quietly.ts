import { printNotes } from '../../../base/print-notes.ts';
import type { FinishedRun } from '../../../execution/run-result.ts';
import type { Schedule } from '../../../execution/schedule/schedule.ts';
import type { PlannedTest } from '../../../plan/plan.ts';
import type { RoundTools } from '../../../round/test-round.ts';
import { openRound } from '../../run-tests/open-round.ts';
import { inFolder } from '../in-folder.ts';
import type { Side } from './with-code.ts';

/**
 * Makes exactly these runs, for no report. After an error or the signal it returns the results so far, because trouble with
 * the base must not cost the change its report.
 */
export async function playQuietly(
  { plan, tree }: Side,
  all: readonly PlannedTest[],
  tools: Pick<RoundTools, 'isolation' | 'signal'>,
): Promise<FinishedRun[]> {
  const tests = all.filter(({ runs }) => runs.length > 0);
  if (tests.length === 0 || tools.signal?.aborted) return [];
  const rules = { ...plan.settings.rules, addsSeeds: false, seeksLuck: false, endsAtLimits: false };
  const settings = { ...plan.settings, rules, log: undefined };
  let soFar: FinishedRun[] = [];
  const onSchedule = ({ results }: Schedule) => {
    soFar = [...results.values()];
  };
  try {
    return await inFolder(tree.workingFolder, () => openRound({ ...plan, settings, tests }, tools).run({ onSchedule }));
  } catch (error) {
    const reason = tools.signal?.aborted ? 'its time is up' : (error as Error).message;
    printNotes('note', [`the comparison with the base is incomplete: ${tree.withCheckoutPaths(reason)}`]);
    return soFar;
  }
}
