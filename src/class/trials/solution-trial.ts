import { known } from '../../base/assert.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';
import { budgetFor } from '../../runner/verdict/plain-runs.ts';
import { failsTest, isSimulated, PLAIN_SEED } from '../../runner/verdict/referee.ts';
import type { Original } from '../../testkit/lab-test/original.ts';
import { ClassResults } from '../record/class-results.ts';
import { type GradeSpec, testOfSpec } from '../record/grade-spec.ts';
import type { SolutionRecord, UnitRecord, UnitRun } from '../record/journal-record.ts';
import { type Code, testsOfSpec, type Unit, unitKey, unitsOf } from '../record/units.ts';
import { runGraded, runUnits, type SettleOptions } from '../run/settle-units.ts';

/** A test that the staff's solution does not pass. */
export interface SolutionFailure {
  testId: string;
  /** The first run that has not passed. */
  seed: number;
  run: UnitRun;
  failedSeeds: number;
  seeds: number;
  /** Undefined if plain Go has no say. */
  plain: UnitRun | undefined;
}

export interface SolutionTrial {
  failures: SolutionFailure[];
  record: SolutionRecord;
  /** Test → the time of the runs that each student has too, one after the other. */
  gradingMs: Map<string, number>;
}

/** Other code runs differently with the same seeds, so a rare failure of the solution will hit some student. */
const SEEDS = { further: 2, ofHandoutMin: 10 } as const;

/** The ids of the tests that a solution has to pass. */
export function testsWithPoints(spec: GradeSpec): string[] {
  return testsOfSpec(spec).flatMap(({ id, points }) => (points > 0 ? id : []));
}

/** The units of a solution in some tests: those of a student, and further seeds. */
export function solutionUnits(
  spec: GradeSpec,
  code: Code,
  ids: readonly string[],
): { graded: Unit[]; further: Unit[] } {
  const graded = unitsOf(spec, [code]).filter(({ testId }) => ids.includes(testId));
  const further = [...groupBy(graded, ({ testId }) => testId)].flatMap(([testId, own]) => {
    const { original } = testOfSpec(spec, testId);
    const length = original?.hasRealClock ? 0 : Math.max(SEEDS.further, original ? SEEDS.ofHandoutMin - own.length : 0);
    const free = Array.from({ length: own.length + length }, (_, i) => i + 1).filter(
      (seed) => !own.some((unit) => unit.seed === seed),
    );
    return free.slice(0, length).map((seed) => ({ ...own[0], seed, key: unitKey(spec, code.digest, testId, seed) }));
  });
  return { graded, further };
}

/** Runs the staff's solution as a student's code would run. Nothing goes into a journal. */
export async function runSolution(
  code: Code,
  testIds: readonly string[],
  { spec, executor, onResult }: Pick<SettleOptions, 'spec' | 'executor' | 'onResult'>,
): Promise<SolutionTrial> {
  const results = new ClassResults([]);
  const { graded, further } = solutionUnits(spec, code, testIds);
  const units = [...graded, ...further];
  const options: SettleOptions = {
    // The staff are told how many seeds fail, whatever the rule.
    spec: { ...spec, rule: { kind: 'proportional' } },
    // An explanation quotes the code, and a queue keeps a log of its results.
    executor: {
      run: (pending, onRun) =>
        executor.run(
          pending.map(({ explainsWith: _, ...unit }) => unit),
          onRun,
        ),
      close: () => executor.close(),
    },
    onResult,
    units,
    results,
    record: async (record) => results.record(record),
  };
  const hasFailed = ({ key }: Unit) => (results.verdictOf(key)?.status ?? 'passed') !== 'passed';
  const first = uniqueBy(graded, ({ testId }) => testId);
  await runGraded(first, options);
  // A test that has failed at once needs no more seeds, each of which might run into a limit.
  const failedAtOnce = first.filter(hasFailed).map(({ testId }) => testId);
  const promising = units.filter(({ testId }) => !failedAtOnce.includes(testId));
  await runGraded(promising, options);

  const failed = uniqueBy(units.filter(hasFailed), ({ testId }) => testId);
  const asPlain = (unit: Unit): Unit => ({
    ...unit,
    seed: PLAIN_SEED,
    isPlain: true,
    key: unitKey(spec, code.digest, unit.testId, PLAIN_SEED, true),
  });
  const needsPlain = ({ testId, key }: Unit) => {
    const { original } = testOfSpec(spec, testId);
    return original !== undefined && isSimulated(original) && results.runsOf(key).some(failsTest);
  };
  await runUnits(failed.filter(needsPlain).map(asPlain), options, () => {});

  const failures = failed.map((unit): SolutionFailure => {
    const { testId, seed, key } = unit;
    const made = units.filter((each) => each.testId === testId && results.verdictOf(each.key));
    const run = known(results.verdictOf(key), 'verdict of a failed run');
    return {
      testId,
      seed,
      run,
      seeds: made.length,
      failedSeeds: made.filter(hasFailed).length,
      plain: results.runsOf(asPlain(unit).key)[0],
    };
  });
  const recordsOf = (some: readonly Unit[]) => some.flatMap(({ key }) => results.recordsOf(key).slice(0, 1));
  const timeOf = (some: readonly Unit[]) => recordsOf(some).reduce((sum, { durationMs }) => sum + durationMs, 0);
  return {
    failures,
    record: { type: 'solution', digest: code.digest, budgetsMs: budgetsOf(recordsOf(units), spec) },
    gradingMs: new Map([...groupBy(graded, ({ testId }) => testId)].map(([id, own]) => [id, timeOf(own)])),
  };
}

/** As plain Go, a test needs about its virtual time for waiting, and its real time for computing. */
function budgetsOf(records: readonly UnitRecord[], spec: GradeSpec): SolutionRecord['budgetsMs'] {
  const neededMs = ({ id }: Original) => {
    const own = records.filter(({ testId }) => testId === id);
    // The first run may include a build.
    return own.length === 0
      ? 0
      : Math.max(...own.map(({ run }) => run.virtualMs)) + Math.min(...own.map(({ durationMs }) => durationMs));
  };
  const packages = [...groupBy(spec.handout?.originals ?? [], (test) => test.package)];
  return Object.fromEntries(
    packages.map(([name, tests]) => [name, budgetFor(tests.reduce((sum, test) => sum + neededMs(test), 0))]),
  );
}

/** Tells whether code passes every test that has points, with its first seed. Starter code costs only its first failure. */
export async function passesAll(
  code: Code,
  { spec, executor }: Pick<SettleOptions, 'spec' | 'executor'>,
): Promise<boolean> {
  const units = uniqueBy(solutionUnits(spec, code, testsWithPoints(spec)).graded, ({ testId }) => testId);
  const statuses: UnitRun['status'][] = [];
  // On the real clock, a package's tests share one run.
  const runs = groupBy(units, ({ testId }) => testOfSpec(spec, testId).original?.hasRealClock ?? testId);
  for (const together of runs.values()) {
    await executor.run(
      together.map((unit) => ({ ...unit, attempt: 1 })),
      async ({ run }) => void statuses.push(run.status),
    );
    if (statuses.some((status) => status !== 'passed')) return false;
  }
  return true;
}
