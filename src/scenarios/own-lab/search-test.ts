import { type LabTest, partOf, type ScriptedTest } from '../../testkit/lab-test/lab-test.ts';

/** For each seed of the part's tests. A run in Go costs about twice as much. */
const SEARCH_RUNS = { typeScript: 80, go: 40 };

/** The search of a part: further runs of its added test `random-faults`, which cost no points. */
export function searchOf(randomFaults: ScriptedTest): LabTest {
  const name = `${partOf(randomFaults.name)}/search`;
  return {
    ...randomFaults,
    kind: 'search',
    id: name,
    name,
    title: 'a search for bugs with random faults and workloads',
    points: 0,
    isExtra: true,
    searchRuns: SEARCH_RUNS,
    premises: [],
    scenario: { ...randomFaults.scenario, isSearch: true },
  };
}
