import { groupsOf } from '../../../base/group-by.ts';
import { isSearch, type LabTest } from '../../../testkit/lab-test/lab-test.ts';
import { type FinishedRun, isFailure, isHeldOriginal, isPending, type PlannedRun } from '../../verdict/run-result.ts';

/** One part's planned runs by their kinds, and what the scheduler has decided about them so far. A test is represented by its first run. */
export class PartRuns {
  readonly originals: PlannedRun[];
  /** These give the course's verdict if there are no originals. */
  readonly ports: PlannedRun[];
  readonly stricter: PlannedRun[];
  /** The other seeds of all these tests, and the runs with holds of ours. Tests take turns. */
  readonly further: PlannedRun[];
  /** The runs with holds of the handout's tests. Their results decide about no other runs. */
  readonly held: PlannedRun[];
  readonly search: PlannedRun[];
  readonly #results = new Map<LabTest, FinishedRun[]>();

  constructor(plannedRuns: readonly PlannedRun[]) {
    const byTest = groupsOf(
      plannedRuns.filter(({ test }) => !isSearch(test)),
      ({ test }) => test,
    );
    const firsts = byTest.map(([first]) => first);
    this.originals = firsts.filter(({ test }) => test.original);
    this.ports = firsts.filter(({ test }) => !test.original && !test.isExtra);
    this.stricter = firsts.filter(({ test }) => test.isExtra);
    const others = inTurns(byTest.map((runs) => runs.slice(1)));
    this.further = others.filter((each) => !isHeldOriginal(each));
    this.held = others.filter(isHeldOriginal);
    this.search = plannedRuns.filter(({ test }) => isSearch(test));
  }

  add(test: LabTest, result: FinishedRun): void {
    if (isHeldOriginal(result.plannedRun)) return;
    const results = this.#results.get(test) ?? [];
    results.push(result);
    this.#results.set(test, results);
  }

  /** The results that the earlier stages have given to the tests of these runs. */
  resultsOf(...plannedRuns: PlannedRun[]): FinishedRun[] {
    return plannedRuns.flatMap(({ test }) => this.#results.get(test) ?? []);
  }

  hasFailed(plannedRun: PlannedRun): boolean {
    return this.resultsOf(plannedRun).some(({ run }) => isFailure(run));
  }

  isPending(plannedRun: PlannedRun): boolean {
    return this.resultsOf(plannedRun).some(({ run }) => isPending(run));
  }

  /** The work of a test's first run (`work.ts`). */
  workOf({ test }: PlannedRun): number {
    return this.#results.get(test)?.[0]?.work ?? 0;
  }

  givesVerdict({ test, variation }: PlannedRun): boolean {
    return variation === undefined && (test.original !== undefined || (this.originals.length === 0 && !test.isExtra));
  }
}

/** The first item of each list, then the second of each, and so on. */
export function inTurns<Item>(lists: readonly (readonly Item[])[]): Item[] {
  const turns = lists.flatMap((list) => list.map((item, turn) => ({ item, turn })));
  return turns.sort((a, b) => a.turn - b.turn).map(({ item }) => item);
}
