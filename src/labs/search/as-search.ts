import type { LabTest } from '../lab-test/lab-test.ts';
import type { Premise } from '../servers/rules/premises.ts';
import { RuleWatch } from '../servers/rules/rule-watch.ts';

export interface SearchOptions {
  /** A run that needs more events is judged as far as it has got, and does not count. */
  events: number;
  /** The premises that its nemesis aims at. */
  premises?: readonly Premise[];
}

/** The part of a test's definition that is the same for the generic scenarios of all parts. */
export function searchOf(part: string): { name: string; title: string; isExtra: true; faults: string[] } {
  return {
    name: `${part}/search`,
    title: 'a search for bugs with random faults and workloads',
    isExtra: true,
    faults: [
      'random kinds of faults, injected right after events such as an election, a write to disk or an RPC’s arrival',
    ],
  };
}

/** Makes a test the generic scenario of its part. It has no final phase, and is worth no points. */
export function asSearch(test: LabTest, { events, premises = [] }: SearchOptions): LabTest {
  return {
    ...test,
    isSearch: true,
    premises,
    edition: 4,
    watch: (world) => new RuleWatch(world),
    limits: { virtualMs: 600_000, ...test.limits, events },
  };
}
