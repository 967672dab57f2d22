import { known } from '../../base/assert.ts';
import { RandomStream } from '../../base/random.ts';
import type { StrategyName } from '../../harness/network/strategies.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import type { PlannedRun } from '../../verdict/planned-run.ts';
import { isFailure, type RunResult } from '../../verdict/run-result.ts';
import { Leads } from './leads.ts';
import { searchRun } from './search-runs.ts';

/** The way in which a run is disturbed: by chance alone, by faults that are aimed at a premise, or by a strategy. */
export type Way = 'plain' | 'guided' | StrategyName;

/** The strategies for every language. */
const ORDERS: readonly StrategyName[] = ['priorities', 'delays'];
export const WAYS: readonly Way[] = ['plain', ...ORDERS, 'guided'];
export const GO_WAYS: readonly Way[] = [...WAYS, 'goroutines', 'holds'];

/** The share of the runs that play a generic scenario, if there are other tests, too. */
const SCENARIO_SHARE = 0.6;
/** A range that has enough seeds, yet keeps tokens short. */
const LAST_SEED = 999_999;
const LAST_SALT = 9_999;
/** The choice of a run waits for all runs but the last few, which may go on side by side. A long search can afford more. */
const AHEAD = { least: 4, share: 0.25, most: 64 };

export interface SearchOptions {
  /** The generic scenarios of the parts. */
  scenarios: readonly LabTest[];
  /** Other tests, which get random seeds. */
  tests?: readonly LabTest[];
  /** The first seed of the scenarios. */
  seed: number;
  /** True: every third seed of a scenario holds goroutines. */
  holds: boolean;
  /** They take turns. Absent: guided and plain runs. */
  ways?: readonly Way[];
}

/** The reason why a strategy does not apply to any of these runs; undefined if it does. */
export function whyIdle(
  way: Way,
  { scenarios, tests = [] }: Pick<SearchOptions, 'scenarios' | 'tests'>,
): string | undefined {
  if (scenarios.length > 0) return undefined;
  if (way === 'guided')
    return 'it guides only the search of a whole part, so other tests get priorities and delays instead';
  return suitedFor(way, tests).length === 0
    ? 'none of these tests allows pauses, so they get plain runs instead'
    : undefined;
}

function suitedFor(way: Way, tests: readonly LabTest[]): readonly LabTest[] {
  return way === 'holds' ? tests.filter(({ holdRuns }) => holdRuns !== undefined) : tests;
}

/**
 * Chooses the runs of every search: that of `labs test`, of `labs ui` and of `labs fuzz`. These differ in their budgets, which
 * say how many places are used. The run at a place follows from the results at earlier places, and so not from the number of
 * workers, or from the order in which runs end.
 */
export class Search {
  readonly #options: SearchOptions;
  readonly #random: RandomStream;
  readonly #leads: ReadonlyMap<LabTest, Leads>;
  readonly #plannedRuns: PlannedRun[] = [];
  /** By place, until they are learned from. */
  readonly #results = new Map<number, Pick<RunResult, 'rules'> & { hasFailed: boolean }>();
  #learned = 0;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#random = new RandomStream(options.seed, 'search');
    this.#leads = new Map(options.scenarios.map((test) => [test, new Leads(test, options.seed)]));
  }

  /** The run at a place, from 0; undefined while that depends on results which have not been noted. */
  runAt(place: number): PlannedRun | undefined {
    for (let next = this.#plannedRuns.length; next <= place; next++) {
      const ahead = Math.min(AHEAD.most, Math.max(AHEAD.least, Math.floor(AHEAD.share * next)));
      if (!this.#learnUpTo(next - ahead + 1)) return undefined;
      this.#plannedRuns.push(this.#choose(next));
    }
    return this.#plannedRuns[place];
  }

  /** @param run undefined if the place has no result, and will get none. */
  note(place: number, run: RunResult | undefined): void {
    this.#results.set(place, {
      ...(run?.rules && { rules: run.rules }),
      hasFailed: run !== undefined && isFailure(run),
    });
  }

  /** The premises of each scenario that have held in the runs that it has learned from, and the others. */
  get premises(): { test: LabTest; held: string[]; unreached: string[] }[] {
    return [...this.#leads].map(([test, { premises }]) => ({ test, ...premises }));
  }

  /** Learns from the last of so many runs, too. No further run may be chosen. */
  end(runs: number): void {
    this.#learnUpTo(runs);
  }

  #learnUpTo(end: number): boolean {
    for (; this.#learned < end; this.#learned++) {
      const result = this.#results.get(this.#learned);
      if (result === undefined) return false;
      this.#results.delete(this.#learned);
      const test = this.#plannedRuns[this.#learned]?.test;
      if (test !== undefined && result.rules !== undefined)
        this.#leads.get(test)?.learn(result.rules, result.hasFailed);
    }
    return true;
  }

  #choose(place: number): PlannedRun {
    const { scenarios, tests = [], ways = ['guided', 'plain', 'guided'], holds } = this.#options;
    const random = this.#random;
    const way = known(ways[place % ways.length], 'way to choose a run');
    const salted = (name: StrategyName) => ({ variation: { strategy: { name, salt: random.int(0, LAST_SALT) } } });
    if (scenarios.length > 0 && (tests.length === 0 || way === 'guided' || random.chance(SCENARIO_SHARE))) {
      const test = random.pick(scenarios);
      // A scenario delays messages by itself, and a strategy would keep it from judging liveness.
      const own = ways.filter((each) => each === 'guided' || each === 'plain');
      const instead = way === 'holds' || own.length === 0 || own.some((each) => each === way) ? way : random.pick(own);
      const seed = known(this.#leads.get(test), 'leads of a scenario').nextSeed(instead === 'guided');
      return instead === 'guided' || instead === 'plain'
        ? searchRun(test, seed, holds)
        : { test, seed, ...salted(instead) };
    }
    const suited = suitedFor(way, tests);
    const plannedRun = { test: random.pick(suited.length > 0 ? suited : tests), seed: random.int(0, LAST_SEED) };
    if (way === 'plain' || suited.length === 0) return plannedRun;
    return { ...plannedRun, ...salted(way === 'guided' ? random.pick(ORDERS) : way) };
  }
}
