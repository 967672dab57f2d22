// Which of a test's seeds count, and which of them still have to run.

import { countedSeeds, needsRun, untilLost } from '../../runner/verdict/repeats.ts';
import { judgeSeed } from '../../runner/verdict/test-rulings.ts';
import type { ClassResults } from './class-results.ts';
import { type GradeSpec, hasReferee } from './grade-spec.ts';
import type { UnitRun } from './journal-record.ts';
import { type Recorded, refereeUnits, testRunsOf } from './referee-units.ts';
import { type Code, type SpecSeed, seedsOf, type Unit, unitKey, unitsByTest } from './units.ts';

/**
 * Those of a test's seeds that count, whichever others happen to have results. The referee compares all seeds.
 *
 * @param isHasty true to take a failure for confirmed before its second run.
 */
function neededSeeds<Seed extends { key: string }>(
  spec: GradeSpec,
  seeds: readonly Seed[],
  results: ClassResults,
  isHasty = false,
): readonly Seed[] {
  const counted = countedSeeds(seeds, ({ key }) => results.runsOf(key));
  if (hasReferee(spec)) return counted;
  return untilLost(counted, spec.rule, ({ key }) => {
    const runs = results.runsOf(key);
    return isHasty || !needsRun(runs) ? runs : [];
  });
}

/** Those of a test's units that are worth running now. The others wait for a result that may make them needless. */
export function dueUnits(spec: GradeSpec, own: readonly Unit[], results: ClassResults): Unit[] {
  const first = own.slice(0, 1);
  // A test's first seed tells whether it stays in the simulation.
  if (hasReferee(spec) && first.every(({ key }) => results.runsOf(key).length === 0)) return first;
  return neededSeeds(spec, own, results, true).filter(({ key }) => needsRun(results.runsOf(key)));
}

/** The seeds of a submission's test that count, with their verdicts. A verdict is undefined while it needs another run. */
export function judgedSeeds(
  code: Code,
  testId: string,
  { spec, results }: Recorded,
): { seed: SpecSeed; key: string; verdict: UnitRun | undefined }[] {
  const { digest } = code;
  const all = seedsOf(spec, testId, code).map((seed) => ({ seed, key: unitKey(spec, digest, testId, seed.seed) }));
  const isOnlySeed = countedSeeds(all, ({ key }) => results.runsOf(key)).length < all.length;
  const referee = testRunsOf({ digest, testId, seeds: all.map(({ seed }) => seed.seed) }, { spec, results });
  return neededSeeds(spec, all, results).map((each) => ({
    ...each,
    verdict: judgeSeed({ ...results.factsOf(each.key), referee, isOnlySeed }).run,
  }));
}

/** The graded units that have to run, for the first or the second time. */
export function unitsToRun(spec: GradeSpec, graded: readonly Unit[], results: ClassResults): Unit[] {
  return unitsByTest(graded).flatMap((own) =>
    neededSeeds(spec, own, results).filter(({ key }) => needsRun(results.runsOf(key))),
  );
}

/** Those units, and those that the referee needs. None when all marks are settled. */
export function openUnits(spec: GradeSpec, graded: readonly Unit[], results: ClassResults): Unit[] {
  return [...unitsToRun(spec, graded, results), ...refereeUnits(spec, graded, results)];
}
