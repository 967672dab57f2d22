import { uniqueBy } from '../base/group-by.ts';
import { sumPoints } from '../runner/verdict/points.ts';
import type { TestReport } from './schema.ts';

/** A mark as people read it. A bonus stands apart, because in a sum it would hide a loss. */
export interface Mark {
  /** Of the required points. */
  earned: number;
  points: number;
  /** `points` is absent if the bonus has no maximum. */
  bonus?: { earned: number; points?: number } | undefined;
}

type Show = (points: number) => string;

/** The mark of some parts of a report. */
export function markOf(parts: readonly { points: number; earned: number; tests: readonly TestReport[] }[]): Mark {
  const optional = uniqueBy(
    parts.flatMap(({ tests }) => tests.filter(({ isOptional }) => isOptional)),
    ({ id }) => id,
  );
  const sumOf = (some: readonly Mark[], key: 'earned' | 'points') => sumPoints(some.map((each) => each[key]));
  const bonus = { earned: sumOf(optional, 'earned'), points: sumOf(optional, 'points') };
  const required = (key: 'earned' | 'points') => sumPoints([...parts.map((part) => part[key]), -bonus[key]]);
  return { earned: required('earned'), points: required('points'), ...(bonus.points > 0 && { bonus }) };
}

/** The mark of a score that includes a bonus. */
export function markOfScore(score: number, points: number, bonus = 0): Mark {
  return { earned: sumPoints([score, -bonus]), points, ...(bonus > 0 && { bonus: { earned: bonus } }) };
}

/** `27 of 33 points, plus 6 bonus points`. */
export function markText(mark: Mark, show: Show = String): string {
  return `${show(mark.earned)} of ${show(mark.points)} points${bonusClause(mark, show)}`;
}

/** The end of that text; empty without a bonus. */
export function bonusClause({ bonus }: Mark, show: Show = String): string {
  if (bonus === undefined) return '';
  const maximum = bonus.points === undefined ? '' : ` of ${show(bonus.points)}`;
  return `, plus ${show(bonus.earned)}${maximum} bonus ${(bonus.points ?? bonus.earned) === 1 ? 'point' : 'points'}`;
}

/** `27 of 33 + 6 bonus`, for a table. */
export function shortMark(mark: Mark, between = ' of '): string {
  return `${mark.earned}${between}${mark.points}${bonusTerm(mark.bonus?.earned)}`;
}

/** `27 + 6 bonus`, for a score that includes this bonus. */
export function scoreText(score: number, bonus = 0): string {
  return `${sumPoints([score, -bonus])}${bonusTerm(bonus)}`;
}

function bonusTerm(bonus = 0): string {
  return bonus > 0 ? ` + ${bonus} bonus` : '';
}
