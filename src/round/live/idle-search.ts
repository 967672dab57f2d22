import { known } from '../../base/assert.ts';
import type { Course } from '../../labs/courses/course.ts';
import { RunHistory } from '../../runner/execution/run-history.ts';
import { KnownCauses } from '../../runner/execution/search/known-causes.ts';
import { Search } from '../../runner/execution/search/search.ts';
import { lacksSearch } from '../../runner/execution/search/search-runs.ts';
import { isSearch } from '../../testkit/lab-test/lab-test.ts';
import {
  hasFailed,
  hasReachedLimit,
  isCurrent,
  plannedRunOf,
  type ResultGrid,
  type Row,
  type Slot,
} from './result-grid.ts';

/** The page stays open all day, so the search of a part makes at most this many runs of the same code. */
const RUNS_MAX = 1_000;
/** The same for each test of a part that has no search. */
const SEEDS_MAX = 100;

/** The searches that have runs to come. A part in which all tests fail is not searched. */
function openSearches(grid: ResultGrid, course: Course): Row[] {
  const rows = grid.activeRows();
  const works = (part: string) => {
    const slots = rows.flatMap((row) => (row.part === part && !isSearch(row.test) ? row.slots : []));
    return slots.length === 0 || !slots.every(hasFailed);
  };
  const hasRunsLeft = (row: Row) => {
    const noted = currentSearch(row)?.noted ?? 0;
    if (isSearch(row.test)) return noted < RUNS_MAX;
    return noted < SEEDS_MAX && lacksSearch(row.test, course) && !row.slots.some(hasFailed);
  };
  return rows.filter(
    (row) => hasRunsLeft(row) && row.slots.every(isCurrent) && works(row.part) && !hasReachedLimit(row),
  );
}

/** The next run of the search, in the part that has had the fewest. It has no square yet. */
export function nextSearchSlot(grid: ResultGrid, course: Course, isGo: boolean): Slot | undefined {
  const [row] = openSearches(grid, course)
    .filter(({ lab }) => !lab.isStale)
    .sort((a, b) => searchOf(a, isGo).begun - searchOf(b, isGo).begun);
  if (row === undefined) return undefined;
  const search = searchOf(row, isGo);
  // One run goes on at a time. The last one has no result if it was stopped, or had a square already.
  if (search.noted < search.begun) search.runs.note(search.noted++, undefined);
  const { seed, variation } = known(search.runs.runAt(search.begun++), 'run of a search without open results');
  if (row.slots.some((slot) => slot.seed === seed)) return nextSearchSlot(grid, course, isGo);
  const seeksRaces = variation !== undefined && row.slots[0]?.seeksRaces === true;
  return { row, seed, isExtra: true, ...(variation && { variation, seeksRaces }) };
}

/** Counts a run of {@link nextSearchSlot}. It gets a square if it fails for a new cause, or has a finding that is new in its row. */
export function noteSearched(slot: Slot, grid: ResultGrid, folder: string): void {
  const { row, run } = slot;
  const { search } = row;
  if (run === undefined || search === undefined || !isCurrent(slot) || row.slots.includes(slot)) return;
  if (search.noted < search.begun) search.runs.note(search.noted++, run);
  if (run.uncounted === undefined) search.counted++;
  const causes = new KnownCauses();
  for (const other of grid.rows.flatMap(({ part, slots }) => (part === row.part ? slots.filter(isCurrent) : []))) {
    if (other.run !== undefined) causes.add(plannedRunOf(other), other.run);
  }
  const isFind = causes.add(plannedRunOf(slot), run);
  if (isFind && isSearch(row.test)) new RunHistory(folder).remember(plannedRunOf(slot));
  const keys = new Set(row.slots.flatMap((each) => each.run?.findings?.map(({ key }) => key) ?? []));
  if (isFind || run.findings?.some(({ key }) => !keys.has(key))) grid.add(slot);
}

/** The number of runs without a square in which the search has tried today's code. */
export function searchedRuns(row: Row): number {
  return currentSearch(row)?.counted ?? 0;
}

function currentSearch({ search, lab }: Row): Row['search'] {
  return search?.code === lab.build?.code ? search : undefined;
}

function searchOf(row: Row, holds: boolean): NonNullable<Row['search']> {
  const code = row.lab.build?.code ?? '';
  if (row.search?.code !== code) {
    const among = isSearch(row.test)
      ? { scenarios: [row.test] }
      : { scenarios: [], tests: [row.test], ways: ['plain'] as const };
    const runs = new Search({ ...among, seed: (row.slots[0]?.seed ?? 0) + 1, holds });
    row.search = { code, runs, begun: 0, noted: 0, counted: 0 };
  }
  return row.search;
}
