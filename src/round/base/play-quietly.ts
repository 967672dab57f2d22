import { printNotes } from '../../base/print-notes.ts';
import type { Schedule } from '../../runner/execution/schedule/schedule.ts';
import { mayBuildElsewhere } from '../../runner/verdict/build-errors.ts';
import type { FinishedRun } from '../../runner/verdict/run-result.ts';
import type { Builds } from '../builds.ts';
import { inFolder } from '../in-folder.ts';
import type { PlannedTest } from '../plan/plan.ts';
import { type RoundTools, TestRound } from '../test-round.ts';
import type { Side } from './with-code.ts';

export interface Played {
  results: FinishedRun[];
  /** Why some results are missing. */
  trouble: string | undefined;
}

export const OUT_OF_TIME = 'the comparison has run out of time';

/**
 * Makes exactly these runs, for no report. After an error or the signal it returns the results so far, because trouble with
 * the base must not cost the change its report. A lab that this machine has failed to build has no results.
 */
export async function playQuietly(
  { plan, tree }: Side,
  all: readonly PlannedTest[],
  tools: Pick<RoundTools, 'isolation' | 'signal'>,
): Promise<Played> {
  const tests = all.filter(({ runs }) => runs.length > 0);
  if (tests.length === 0) return { results: [], trouble: undefined };
  if (tools.signal?.aborted) return { results: [], trouble: OUT_OF_TIME };
  const rules = {
    ...plan.settings.rules,
    addsSeeds: undefined,
    seeksLuck: false,
    endsAtLimits: false,
  };
  // Without a list to print, each test gets its first run before any gets its second, in case the time runs out.
  const settings = { ...plan.settings, rules, log: undefined, isBrief: true };
  let soFar: FinishedRun[] = [];
  const onSchedule = ({ results }: Schedule) => {
    soFar = [...results.values()];
  };
  let trouble: string | undefined;
  const noteTrouble = ({ message }: Error) => {
    trouble = tree.withCheckoutPaths(message);
    printNotes('note', [`the comparison with the base is incomplete: ${trouble}`]);
  };
  let builds: Builds | undefined;
  try {
    soFar = await inFolder(tree.workingFolder, () => {
      const round = new TestRound({ ...plan, settings, tests }, tools);
      builds = round.builds;
      return round.run({ onSchedule });
    });
  } catch (error) {
    if (tools.signal?.aborted) trouble = OUT_OF_TIME;
    else noteTrouble(error as Error);
  }
  for (const [lab, error] of builds?.errors ?? []) {
    if (!mayBuildElsewhere(error)) continue;
    noteTrouble(error);
    soFar = soFar.filter(({ plannedRun }) => plannedRun.test.entry !== lab);
  }
  return { results: soFar, trouble };
}
