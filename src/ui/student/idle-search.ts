import { searchCell } from '../../execution/search-cells.ts';
import { isSearch } from '../../labs/lab-test/lab-test.ts';
import { hasFailed, isCurrent, type ResultGrid, type Row, type Slot } from './result-grid.ts';

/** The page stays open all day, so the search of a part rests after so many runs of the same code. */
const RUNS_MAX = 1_000;

/** The next run of the search: in the part that has had the fewest, among those without a failure. It has no square yet. */
export function nextSearchSlot(grid: ResultGrid, isGo: boolean): Slot | undefined {
  const rows = grid.activeRows();
  const failing = new Set(rows.filter(({ slots }) => slots.some(hasFailed)).map(({ part }) => part));
  const [row] = rows
    .filter(
      ({ test, part, lab, slots }) => isSearch(test) && !failing.has(part) && !lab.isStale && slots.every(isCurrent),
    )
    .filter((each) => searchOf(each).begun < RUNS_MAX)
    .sort((a, b) => searchOf(a).begun - searchOf(b).begun);
  if (row === undefined) return undefined;
  const seed = (row.slots[0]?.seed ?? 0) + ++searchOf(row).begun;
  if (row.slots.some((slot) => slot.seed === seed)) return nextSearchSlot(grid, isGo);
  const { variation } = searchCell(row.test, seed, isGo);
  const seeksRaces = variation !== undefined && row.slots[0]?.seeksRaces === true;
  return { row, seed, isExtra: true, ...(variation && { variation, seeksRaces }) };
}

/** Counts a run of {@link nextSearchSlot}. It gets a square if it has failed, or has a finding that is new in its row. */
export function noteSearched(slot: Slot): void {
  const { row, run } = slot;
  if (run === undefined || !isCurrent(slot) || row.slots.includes(slot)) return;
  if (run.uncounted === undefined) searchOf(row).counted++;
  const known = new Set(row.slots.flatMap((each) => each.run?.findings?.map(({ key }) => key) ?? []));
  if (hasFailed(slot) || run.findings?.some(({ key }) => !known.has(key))) row.slots.push(slot);
}

/** The number of runs without a square in which the search has tried today's code. */
export function searchedRuns(row: Row): number {
  return row.search !== undefined && row.search.code === row.lab.build?.code ? row.search.counted : 0;
}

function searchOf(row: Row): NonNullable<Row['search']> {
  const code = row.lab.build?.code ?? '';
  if (row.search?.code !== code) row.search = { code, begun: 0, counted: 0 };
  return row.search;
}
