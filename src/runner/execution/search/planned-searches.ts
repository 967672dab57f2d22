import { groupsOf } from '../../../base/group-by.ts';
import type { FinishedRun, PlannedRun } from '../../verdict/run-result.ts';
import { Search } from './search.ts';

interface PlannedSearch {
  search: Search;
  places: readonly PlannedRun[];
  /** The number of places whose results the search has heard. */
  noted: number;
}

/** Chooses the runs for the places that a plan keeps for its searches. */
export class PlannedSearches {
  readonly #places = new Map<PlannedRun, { of: PlannedSearch; index: number }>();
  readonly #ended: ReadonlyMap<PlannedRun, FinishedRun>;
  readonly #remembered: ReadonlyMap<PlannedRun, PlannedRun> | undefined;

  /** @param remembered a place → the earlier find that is run there. */
  constructor(
    plan: readonly PlannedRun[],
    ended: ReadonlyMap<PlannedRun, FinishedRun>,
    remembered?: ReadonlyMap<PlannedRun, PlannedRun>,
  ) {
    for (const places of groupsOf(plan, ({ test }) => test)) {
      const [{ test, seed, steered }] = places;
      if (steered === undefined) continue;
      const of = { search: new Search({ scenarios: [test], seed, ...steered }), places, noted: 0 };
      for (const [index, place] of places.entries()) this.#places.set(place, { of, index });
    }
    this.#ended = ended;
    this.#remembered = remembered;
  }

  /** Undefined while the choice depends on runs that have not ended. A run that is no such place stays as it is. */
  runFor(planned: PlannedRun): PlannedRun | undefined {
    const place = this.#places.get(planned);
    if (place === undefined) return planned;
    const { of, index } = place;
    while (of.noted < index) {
      const result = this.#ended.get(of.places[of.noted]!);
      if (result === undefined) break;
      of.search.note(of.noted++, result.run);
    }
    const chosen = this.#remembered?.get(planned) ?? of.search.runAt(index);
    const seeksRaces = of.places[0]?.seeksRaces && (index === 0 || chosen?.variation !== undefined);
    return chosen && seeksRaces ? { ...chosen, seeksRaces } : chosen;
  }
}
