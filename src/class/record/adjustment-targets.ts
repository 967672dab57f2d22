import { sumPoints } from '../../runner/verdict/points.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { GradeSpec } from './grade-spec.ts';
import type { Adjustment } from './journal-record.ts';

/** The name of all parts together. No part can have it. */
export const WHOLE = 'all';

/** Everything whose points the staff can set, by id. `most` includes the optional tests. */
export function targetsOf({ parts }: GradeSpec): Map<string, { points: number; most: number }> {
  const sum = (all: readonly { points: number }[]) => sumPoints(all.map(({ points }) => points));
  const tests = parts.flatMap((part) => part.tests);
  return new Map([
    ...tests.map(({ id, points }) => [id, { points, most: points }] as const),
    ...parts.map((part) => [part.id, { points: part.points, most: Math.max(part.points, sum(part.tests)) }] as const),
    [WHOLE, { points: sum(parts), most: Math.max(sum(parts), sum(tests)) }],
  ]);
}

/** Empty for points that are added to the score. */
export function targetIdOf({ target }: Pick<Adjustment, 'target'>): string {
  return target?.id ?? '';
}

/** Tells whether setting the points of `outer` decides those of the test or part `inner`, too. */
export function covers(outer: string, inner: string): boolean {
  return inner !== '' && (outer === WHOLE || outer === inner || (inner.includes('/') && outer === partOf(inner)));
}

/** The adjustment that leaves another without effect: one of its part or of the whole, or a member's own for the same target. */
export function overriderOf<A extends Pick<Adjustment, 'target' | 'isOfGroup'>>(
  one: A,
  all: readonly A[],
): A | undefined {
  const id = targetIdOf(one);
  return all.find(
    (other) => covers(targetIdOf(other), id) && (targetIdOf(other) !== id || (one.isOfGroup && !other.isOfGroup)),
  );
}

/** What the staff have decided, for comparisons: the same row may have moved to another line or file. */
export function decisionsOf(adjustments: readonly Adjustment[] = []): string[] {
  return adjustments.map(({ target, points, reason, digest }) => JSON.stringify([target, points, reason, digest]));
}
