// The test rulings, for commands that have their results in a list. `labs grade` has them in its journal.

import { known } from '../../base/assert.ts';
import { groupsOf } from '../../base/group-by.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import { isCutShort } from './plain-runs.ts';
import { countedSeeds, isAtLimitOfMachine, overrulesLimit } from './repeats.ts';
import { ruled } from './ruling.ts';
import { type FinishedRun, isHeldOriginal, isUnfinished, type PlannedRun, type RunResult } from './run-result.ts';
import { judgeSeed, type SeedFacts } from './test-rulings.ts';

/** A result as it counts. The facts must leave no further run to ask for. */
export function judgeResult(result: FinishedRun, facts: Omit<SeedFacts, 'runs'>): FinishedRun {
  const run = known(judgeSeed({ ...facts, runs: [result.run] }).run, 'verdict on a result');
  return run === result.run ? result : { ...result, run };
}

/** The results, once it is known which of the course's tests can do without the verdict of a run. */
export function withAnswers(results: readonly FinishedRun[]): FinishedRun[] {
  const answers = ({ plannedRun, run }: FinishedRun) =>
    !isHeldOriginal(plannedRun) && run.noVerdict === undefined && (run.status !== 'skipped' || isUnfinished(run));
  const answered = new Set(results.filter(answers).map(({ plannedRun }) => plannedRun.test));
  // Our version of a test gives its points and its exit code, whatever becomes of that version.
  const planned = new Set(results.map(({ plannedRun }) => plannedRun.test));
  for (const test of planned) if (test.ports?.some((port) => planned.has(port))) answered.add(test);
  return results.map((result) => judgeResult(result, { isAnswered: answered.has(result.plannedRun.test) }));
}

/** The results of an autograder. */
export function asInGrading(
  results: readonly FinishedRun[],
  isWithoutPoints: (test: LabTest) => boolean,
): FinishedRun[] {
  return groupsOf(results, ({ plannedRun }) => plannedRun.test).flatMap((seeds) => {
    const counted = countedSeeds(seeds, ({ run }) => [run]);
    return counted.map((result) => {
      const { test, together } = result.plannedRun;
      return judgeResult(result, {
        isOnlySeed: counted.length < seeds.length,
        isCutOffByJob: Boolean(together?.budgetMs) && isCutShort(result.run, test.original),
        isWithoutPoints: isWithoutPoints(test),
      });
    });
  });
}

/** Makes a run for a grade. The findings of the race detector must not cost points, and so neither must its time and memory. */
export async function sparingDetector<Result extends { run: RunResult }>(
  plannedRun: PlannedRun,
  play: (plannedRun: PlannedRun) => Promise<Result>,
): Promise<Result> {
  const first = await play(plannedRun);
  if (!plannedRun.seeksRaces || !isAtLimitOfMachine(first.run)) return first;
  const without = await play({ ...plannedRun, seeksRaces: false });
  return { ...without, run: ruled(without.run, 'detector-at-limit') };
}

/** Makes a run of an autograder, and its repeat if a ruling asks for one. No seed gets more than two runs. */
export async function repeatingAtLimit(
  plannedRun: PlannedRun,
  finish: (plannedRun: PlannedRun) => Promise<FinishedRun>,
): Promise<FinishedRun> {
  if (plannedRun.seeksRaces) return sparingDetector(plannedRun, finish);
  const first = await finish(plannedRun);
  if (judgeSeed({ runs: [first.run], repeats: 'limits' }).run !== undefined) return first;
  const repeat = await finish(plannedRun);
  const facts = { runs: [first.run, repeat.run], isLimitOverruled: overrulesLimit(repeat.run, [first.run]) };
  return { ...repeat, run: known(judgeSeed(facts).run, 'verdict after a repeat') };
}
