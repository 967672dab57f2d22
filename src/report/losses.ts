import { firstNames } from '../base/first-names.ts';
import { uniqueBy } from '../base/group-by.ts';
import { showNumber } from '../base/show-number.ts';
import { shownLine } from '../base/shown-text.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import type { Charge } from '../verdict/charges.ts';
import { VERDICTS } from '../verdict/points.ts';
import type { TestReport } from './schema.ts';

const NAMES_MAX = 3;

/** The reason why a test lacks some of its points. */
export interface Loss {
  /** Absent for a hidden test, and in an older run folder. */
  rule: string | undefined;
  message: string;
  /** The faults that were in force at the failure, in words. */
  faults: string | undefined;
  /** Present if the test pays for a shared rule that other tests have seen. */
  charge: Charge | undefined;
}

export function pointsText(points: number): string {
  return points === 0 ? 'no points' : `${showNumber(points, 2)} ${points === 1 ? 'point' : 'points'}`;
}

function faultsOf({ faults, conditions }: { faults?: string; conditions?: string }): string | undefined {
  return [faults, conditions].filter(Boolean).join('; ') || undefined;
}

/** The charges that need a word, because they do not simply fall on the stricter test that has seen the rule broken. */
function movedCharges(runs: readonly TestReport[]): Charge[] {
  const all = runs.flatMap(({ charges = [] }) => charges);
  const moved = all.filter(({ seenIn, test, note }) => note !== undefined || seenIn.some((id) => id !== test));
  return uniqueBy(moved, ({ rule, seenIn }) => `${partOf(seenIn[0] ?? '')} ${rule}`);
}

/** `the rule raft.apply-order is broken in 2B/rejoin, 2B/backup, and costs 1 point, charged to 2B/swarm` */
export function chargeText({ rule, seenIn, test, points, note }: Charge): string {
  const seen = `the rule ${rule} is broken in ${firstNames(seenIn, NAMES_MAX).join(', ')}`;
  if (test === undefined) return `${seen}, but costs no further points`;
  if (points === 0) return `${seen}, but costs no further points, because ${test} already pays for it`;
  if (note === 'not-run') return `${seen}, and will cost a stricter test’s points once the whole part has run`;
  const why = note === 'no-stricter-points' ? ', because no stricter test of the part has points' : '';
  return `${seen}, and costs ${pointsText(points)}, charged to ${test}${why}`;
}

/** The runs whose failure is of a shared check, and that lose their points for a later one of another rule, which no other row shows. */
export function failsLater({ failure, ownFailure, courseFailure }: TestReport): boolean {
  return ownFailure !== undefined && courseFailure === undefined && ownFailure.rule !== failure?.rule;
}

/** A sentence for each shared rule that some runs have seen broken or pay for, and for each test that fails later. */
export function chargeLines(runs: readonly TestReport[]): string[] {
  const later = uniqueBy(runs.filter(failsLater), ({ id }) => id).map(
    ({ id, ownFailure }) =>
      `the test ${id} loses its points for a later failure: ${shownLine(ownFailure?.message ?? '')}`,
  );
  return [...movedCharges(runs).map(chargeText), ...later];
}

/** @param runs all of a report. @returns undefined if no run of the test has failed, and it pays for no other. */
export function lossOf(testId: string, runs: readonly TestReport[]): Loss | undefined {
  const own = runs.filter(({ id }) => id === testId);
  const failed = own.find(({ status, sharedRules }) => VERDICTS[status] === 'failed' && sharedRules === undefined);
  const failure = failed?.ownFailure ?? failed?.failure;
  if (failure)
    return { rule: failure.rule ?? undefined, message: failure.message, faults: faultsOf(failure), charge: undefined };
  const charge = own[0]?.charges?.find(({ test, points }) => test === testId && points > 0);
  if (charge === undefined) return undefined;
  const seen = [...own, ...runs].find(
    ({ id, failure }) => charge.seenIn.includes(id) && failure?.rule === charge.rule,
  )?.failure;
  const [moved] = movedCharges(own).filter(({ rule }) => rule === charge.rule);
  // A rule that only a repeat has found has no failure in the report.
  return {
    rule: charge.rule,
    message: seen?.message ?? chargeText(charge),
    faults: seen ? faultsOf(seen) : undefined,
    charge: seen ? moved : undefined,
  };
}
