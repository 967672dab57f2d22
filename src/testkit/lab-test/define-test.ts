import type { Limits } from '../../harness/simulation/budget.ts';
import type { World } from '../../harness/world.ts';
import { DESPITE_LOSSES } from './hangs.ts';
import type { LabEntry } from './lab-entry.ts';
import {
  type BuiltInTest,
  inCamelCase,
  type LabTest,
  type PreparedTest,
  type ProgressUnder,
  type TestFacts,
} from './lab-test.ts';
import { faultsIn, type Least } from './require-minimum.ts';

/** The part of a scenario that is the same in every lab. */
export interface Scenario {
  /** Does the network lose and delay messages from the start? */
  isUnreliable?: boolean;
  minimum?: Least;
}

/** A lab as its tests see it: it builds the cluster of a scenario, and makes the checks that all of its tests have. */
export interface Lab<LabScenario> {
  entry: LabEntry;
  /** The limits of its tests, unless a test has its own. */
  limits?: Partial<Limits>;
  /** All of its tests declare this, besides their own. */
  progressUnder?: ProgressUnder;
  prepare(world: World, scenario: LabScenario): PreparedTest;
}

/** A test without its name and its title, which is what the tests of a family have in common. */
export type TestDefinition<LabScenario> = Omit<TestFacts, 'name' | 'title'> & Scenario & LabScenario;

type Named<LabScenario> = Pick<TestFacts, 'name' | 'title'> & TestDefinition<NoInfer<LabScenario>>;

export function defineTest<LabScenario>(lab: Lab<LabScenario>, definition: Named<LabScenario>): BuiltInTest {
  const { name, title, property, hint, goName, sectionOf, goNameIn, since, holdRuns, withHolds } = definition;
  const { points = 1, isExtra = false, isChallenge = false, isUnreliable = false } = definition;
  const faults = definition.faults ?? faultsIn(definition.minimum);
  const limits = (lab.limits ?? definition.limits) && { ...lab.limits, ...definition.limits };
  return {
    kind: 'built-in',
    name,
    id: name,
    title,
    property,
    points,
    isExtra,
    isChallenge,
    faults: isUnreliable ? ['unreliable network', ...faults] : faults,
    ...(hint !== undefined && { hint }),
    ...(goName !== undefined && { goName }),
    ...(sectionOf !== undefined && { sectionOf }),
    ...(goNameIn && { goNameIn }),
    ...(since !== undefined && { since }),
    ...(holdRuns !== undefined && { holdRuns }),
    ...(definition.drawsOvertaking && { drawsOvertaking: true }),
    ...(definition.alsoAbout && { alsoAbout: definition.alsoAbout }),
    ...(definition.isLong && { isLong: true }),
    ...(definition.shortRuns && { shortRuns: definition.shortRuns }),
    ...(withHolds && { withHolds }),
    ...(limits && { limits }),
    progressUnder: { ...(isUnreliable && DESPITE_LOSSES), ...lab.progressUnder, ...definition.progressUnder },
    entry: lab.entry,
    prepare: (world) => lab.prepare(world, definition),
  };
}

/** A second scenario of a test, for its `withHolds`. */
export function scenario<LabScenario>(lab: Lab<LabScenario>, definition: NoInfer<LabScenario>): LabTest['prepare'] {
  return (world) => lab.prepare(world, definition);
}

/** The tests of a file, in the order in which they run. */
export class TestList<LabScenario> {
  readonly all: LabTest[] = [];
  readonly #lab: Lab<LabScenario>;
  readonly #part: string;
  readonly #shared: Partial<TestDefinition<LabScenario>>;

  /** @param shared holds for each test that says nothing else. In a `goName`, `<name>` stands for the test's name in camel case. */
  constructor(lab: Lab<LabScenario>, part: string, shared: Partial<TestDefinition<NoInfer<LabScenario>>> = {}) {
    this.#lab = lab;
    this.#part = part;
    this.#shared = shared;
  }

  /** @param name within the part: `backup`. */
  add(name: string, title: string, own: TestDefinition<LabScenario>): void {
    const definition = { ...this.#shared, ...own, name: `${this.#part}/${name}`, title };
    const goName = definition.goName?.replace('<name>', inCamelCase(name));
    this.all.push(defineTest(this.#lab, { ...definition, ...(goName !== undefined && { goName }) }));
  }
}
