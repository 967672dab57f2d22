import { known } from '../../base/assert.ts';
import { Conditions } from '../../base/conditions.ts';
import { groupsOf } from '../../base/group-by.ts';
import { isSearch, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { CellRun } from '../cell-run.ts';
import type { Cell } from '../plan.ts';
import { KnownCauses } from './known-causes.ts';
import { Search } from './search.ts';

interface Part {
  /** The runs of the other tests. */
  tests: Cell[];
  /** The cells of its search, without the remembered ones. */
  places: Cell[];
  /** Undefined for a search that was asked for by name: it has the seeds of its cells. */
  search: Search | undefined;
  causes: KnownCauses;
  /** The number of tests and places whose causes are known. */
  compared: number;
}

/**
 * The searches of a plan. A cell of theirs begins after all earlier cells of its part have begun, so it can wait for these. No
 * answer depends on the order in which runs end.
 */
export class PlannedSearches {
  readonly #parts: ReadonlyMap<string, Part>;
  readonly #remembered: ReadonlyMap<Cell, Cell>;
  readonly #bail: boolean;
  readonly #ended = new Map<Cell, CellRun>();
  readonly #conditions = new Conditions();
  #isClosed = false;

  /** @param remembered cell of the plan → the earlier find that is run in its place. */
  constructor(cells: readonly Cell[], remembered: ReadonlyMap<Cell, Cell>, bail: boolean) {
    const partFrom = (own: readonly Cell[]): Part => {
      const places = own.filter((cell) => isSearch(cell.test) && !remembered.has(cell));
      const [first] = places;
      const search = first?.steered && new Search({ scenarios: [first.test], seed: first.seed, ...first.steered });
      return {
        tests: own.filter(({ test }) => !isSearch(test)),
        places,
        search,
        causes: new KnownCauses(),
        compared: 0,
      };
    };
    const byPart = groupsOf(cells, ({ test }) => partOf(test.id));
    this.#parts = new Map(byPart.map((own) => [partOf(own[0].test.id), partFrom(own)]));
    this.#remembered = remembered;
    this.#bail = bail;
  }

  /** The run for a cell of the plan; undefined if its part is not searched, because none of its tests passes. */
  async runFor(planned: Cell): Promise<Cell | undefined> {
    const { tests, places, search } = this.#partOf(planned);
    const place = places.indexOf(planned);
    if (place === -1 || search === undefined) return this.#remembered.get(planned) ?? planned;
    const passes = (cell: Cell) => this.#ended.get(cell)?.status === 'passed';
    const isWorthIt = () => (this.#bail ? tests.every(passes) : tests.some(passes));
    await this.#until(() => isWorthIt() || tests.every((cell) => this.#ended.has(cell)));
    if (!isWorthIt()) return undefined;
    await this.#until(() => search.cellAt(place) !== undefined);
    const cell = search.cellAt(place);
    const seeksRaces = places[0]?.seeksRaces === true && (place === 0 || cell?.variation !== undefined);
    return cell && { ...cell, ...(seeksRaces && { seeksRaces }) };
  }

  /** Tells whether a run of a search has failed for a cause that no earlier cell of its part has shown. */
  async isNew(planned: Cell, run: CellRun): Promise<boolean> {
    const part = this.#partOf(planned);
    if (run.failure === null || !part.places.includes(planned)) return false;
    const earlier = await this.#earlier(planned);
    for (; part.compared < earlier.length; part.compared++) {
      const [cell, ended] = known(earlier[part.compared], 'earlier run');
      part.causes.add(cell, ended);
    }
    return part.causes.add(planned, run);
  }

  /** Tells whether `--bail` has ended the search before this cell. */
  async isAfterBail(planned: Cell): Promise<boolean> {
    if (!this.#bail || !isSearch(planned.test)) return false;
    return (await this.#earlier(planned)).some(([, { failure }]) => failure !== null);
  }

  /** Hears of the end of every cell that has begun, also of one that was skipped. */
  note(planned: Cell, run: CellRun): void {
    const { places, search } = this.#partOf(planned);
    this.#ended.set(planned, run);
    if (search !== undefined && isSearch(planned.test)) search.note(places.indexOf(planned), run);
    this.#conditions.signal();
  }

  /** Ends all waits, after an error. */
  close(): void {
    this.#isClosed = true;
    this.#conditions.signal();
  }

  async #earlier(planned: Cell): Promise<[Cell, CellRun][]> {
    const { tests, places } = this.#partOf(planned);
    const earlier = [...(places[0]?.steered ? tests : []), ...places.slice(0, places.indexOf(planned))];
    await this.#until(() => earlier.every((cell) => this.#ended.has(cell)));
    return this.#isClosed ? [] : earlier.map((cell) => [cell, known(this.#ended.get(cell), 'end of a run')]);
  }

  #until(holds: () => boolean): Promise<void> {
    return this.#conditions.until(() => this.#isClosed || holds());
  }

  #partOf({ test }: Cell): Part {
    return known(this.#parts.get(partOf(test.id)), `part of ${test.id}`);
  }
}
