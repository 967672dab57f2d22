import { sumPoints } from '../../report/points.ts';
import type { GradeSpec } from './grade-spec.ts';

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
