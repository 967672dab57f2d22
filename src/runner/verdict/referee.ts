/**
 * Plain Go is the referee of the simulation. A failure that the simulation itself causes replays like any other, but it comes
 * with nearly every seed. Such a steady failure counts only if the test also fails as plain Go, together with the other tests
 * of its package.
 */

import type { Original } from '../../testkit/lab-test/original.ts';
import { hadWholeBudget, IDLE_MACHINE, isCutShort } from './plain-runs.ts';
import type { Decision } from './ruling.ts';
import type { RunResult } from './run-result.ts';

type Run = Pick<RunResult, 'status' | 'failure' | 'realClock' | 'virtualMs'>;

/** What is known about one of the handout's tests, for one submission. A run that has not been made is undefined. */
export interface TestRuns {
  original: Original;
  /** The seeds that earn points. */
  seeds: readonly number[];
  withSeed(seed: number): Run | undefined;
  plain: Run | undefined;
  /** The graded tests of the same package. */
  siblings(): readonly TestRuns[];
}

/** A run that earns nothing. */
export interface RefereeRun<Test> {
  test: Test;
  seed: number;
  isPlain: boolean;
}

type Opinion =
  | { kind: 'stands' }
  | { kind: 'needs-seeds'; seeds: number[] }
  | { kind: 'needs-plain' }
  | { kind: 'unconfirmed'; runs: readonly Run[]; plain: Run };

/** A failure is steady if eight of ten seeds have it. */
const STEADY = { failures: 8, seeds: 10 } as const;
/** Plain Go is asked after this many failures. Wrong code usually fails there, too, which saves the other seeds. */
const EARLY_FAILURES = 3;
/** Plain Go has no use for a seed, but every run has one. */
export const PLAIN_SEED = 0;

/** The runs to make next; none when all failures are settled. The plain runs come at once, so that a package runs only once. */
export function refereeRuns<Test extends TestRuns>(tests: readonly Test[]): RefereeRun<Test>[] {
  const runs = tests.flatMap((test): RefereeRun<Test>[] => {
    const opinion = opinionOn(test);
    if (opinion.kind === 'needs-seeds') return opinion.seeds.map((seed) => ({ test, seed, isPlain: false }));
    return opinion.kind === 'needs-plain' ? [{ test, seed: PLAIN_SEED, isPlain: true }] : [];
  });
  const seeded = runs.filter(({ isPlain }) => !isPlain);
  return seeded.length > 0 ? seeded : runs;
}

/** The decision on one of a test's failed runs; undefined if the failure stands. */
export function refereed(run: Run, test: TestRuns): Decision | { asksFor: 'referee' } | undefined {
  const opinion = opinionOn(test);
  if (run.failure === null || opinion.kind === 'stands') return undefined;
  if (opinion.kind !== 'unconfirmed') return { asksFor: 'referee' };
  const { runs, plain } = opinion;
  const here =
    run.realClock === undefined
      ? `in the simulation with ${runs.filter(failsTest).length} of ${runs.length} seeds`
      : 'alone';
  const message = `the test ${plainResult(plain, test)} when its package runs as plain Go, but fails ${here}: ${run.failure.message}`;
  const hint = `this may be no mistake of yours. The staff can grant you the points, or let plain Go decide, with ${realClockLine([test.original.package])} in the config`;
  return { is: 'undecided', failure: { ...run.failure, cause: 'unconfirmed', message, hint } };
}

/** The line of a config that gives the real clock to some packages or tests. */
export function realClockLine(names: readonly string[]): string {
  return `"realClock": ${JSON.stringify([...new Set(names)])}`;
}

/** Tells whether a test runs in the native simulation, whose failures the referee checks. */
export function isSimulated({ machine, hasRealClock }: Original): boolean {
  return machine === 'native' && !hasRealClock;
}

/** Tells whether a test has run, and failed. */
export function failsTest({ status, failure }: Run): boolean {
  return failure !== null && failure.kind !== 'build' && status !== 'inconclusive' && status !== 'harness-error';
}

export function passesFurtherSeed({ seeds, withSeed }: TestRuns): boolean {
  return furtherSeeds(seeds).some((seed) => withSeed(seed)?.status === 'passed');
}

/** What the referee's runs say about a failed test, in sentences. Hidden tests run with the others, so it has only verdicts. */
export function evidenceOf(test: TestRuns): string[] {
  const { original, seeds, withSeed, plain } = test;
  const isLate = plain?.status === 'timeout' && !original.isHidden;
  const further = furtherSeeds(seeds).flatMap((seed) => withSeed(seed) ?? []);
  return [
    further.length > 0 &&
      `The test fails with ${further.filter(failsTest).length} of ${further.length} further seeds, which earn nothing.`,
    plain &&
      `When its package runs as plain Go, without the simulation, the test ${isLate ? 'does not end before the package’s time is up' : plainResult(plain, test)}.`,
  ].flatMap((sentence) => sentence || []);
}

/**
 * A plain run that was cut short shows only that the test lasts so long, as it may with correct code. So it confirms nothing but a
 * hang, and that only after the package's whole budget, or if the code hangs in the same way in a test whose failure is confirmed.
 */
function confirms(plain: Run, test: TestRuns): boolean {
  if (!isCutShort(plain, test.original)) return failsTest(plain);
  if (hadWholeBudget(plain)) return gradedRuns(test).some(hangs);
  const confirmed = test.siblings().filter(isConfirmedAlone).flatMap(waysOfHanging);
  return waysOfHanging(test).some((way) => confirmed.includes(way));
}

function isConfirmedAlone({ original, plain }: TestRuns): boolean {
  return plain !== undefined && failsTest(plain) && (!isCutShort(plain, original) || hadWholeBudget(plain));
}

/** A run that has used up its CPU time has no stacks, and goes by its property. */
function waysOfHanging(test: TestRuns): string[] {
  return gradedRuns(test)
    .filter(hangs)
    .flatMap(({ failure }) => (failure && 'hangsIn' in failure ? failure.hangsIn : failure?.property) ?? []);
}

function hangs({ status }: Run): boolean {
  return status === 'timeout' || status === 'livelock';
}

function gradedRuns({ seeds, withSeed }: TestRuns): Run[] {
  return seeds.flatMap((seed) => withSeed(seed) ?? []);
}

function plainResult(plain: Run, test: TestRuns): string {
  if (confirms(plain, test)) return 'fails too';
  if (plain.failure?.property === IDLE_MACHINE) return 'has no verdict on this busy machine';
  return plain.status === 'passed' ? 'passes' : 'has no verdict';
}

function opinionOn(test: TestRuns): Opinion {
  const { original, seeds, withSeed, plain } = test;
  const graded = gradedRuns(test);
  const failed = graded.filter(failsTest);
  if (!isSimulated(original) || failed.length === 0 || (plain && confirms(plain, test))) return { kind: 'stands' };
  // A test that has left the simulation has no seeds to try, but it has run without the tests before it.
  const hasSeeds = failed.some(({ realClock }) => realClock === undefined);
  const further = hasSeeds ? furtherSeeds(seeds) : [];
  const runs = [...graded, ...further.flatMap((seed) => withSeed(seed) ?? [])];
  const passes = runs.filter(({ status }) => status === 'passed').length;
  const passesMax = ((seeds.length + further.length) * (STEADY.seeds - STEADY.failures)) / STEADY.seeds;
  if (hasSeeds && passes > passesMax) return { kind: 'stands' };
  const lacking = (plain === undefined ? EARLY_FAILURES : STEADY.failures) - (runs.length - passes);
  const untried = further.filter((seed) => withSeed(seed) === undefined);
  if (lacking > 0 && untried.length > 0) return { kind: 'needs-seeds', seeds: untried.slice(0, lacking) };
  return plain === undefined ? { kind: 'needs-plain' } : { kind: 'unconfirmed', runs, plain };
}

function furtherSeeds(graded: readonly number[]): number[] {
  const free = Array.from({ length: STEADY.seeds }, (_, i) => i + 1).filter((seed) => !graded.includes(seed));
  return free.slice(0, Math.max(0, STEADY.seeds - graded.length));
}
