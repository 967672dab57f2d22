import { isTested } from '../submission/go/go-versions.ts';
import type { Cell } from './plan.ts';

/**
 * Lets the race detector watch the first seed of each test, and every run with another order. A choice of `--race` or
 * `--no-race` holds for all runs instead.
 *
 * @param goVersion undefined for code in another language.
 */
export function seekingRaces(cells: Cell[], race: boolean | undefined, goVersion: string | undefined): Cell[] {
  if (race !== undefined || goVersion === undefined || !isTested(goVersion)) return cells;
  return cells.map((cell, place) =>
    cells[place - 1]?.test !== cell.test || cell.variation?.strategy !== undefined
      ? { ...cell, seeksRaces: true }
      : cell,
  );
}
