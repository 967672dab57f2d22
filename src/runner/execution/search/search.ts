import { known } from '../../../base/assert.ts';
import { RandomStream } from '../../../base/random.ts';
import type { StrategyName } from '../../../harness/network/strategies.ts';
import type { LabTest } from '../../../testkit/lab-test/lab-test.ts';
import type { RuleReport } from '../../../testkit/lab-test/test-run.ts';
import { aimOf } from '../../../testkit/search/counterexamples/aim-of.ts';
import { premisesAgainst } from '../../../testkit/search/counterexamples/schedules.ts';
import { isFailure, type PlannedRun, type RunResult } from '../../verdict/run-result.ts';
import { allowsHolds, searchRun } from './search-runs.ts';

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
  if (way === 'holds' && scenarios.some(allowsHolds)) return undefined;
  if (way !== 'holds' && scenarios.length > 0)
    return way === 'guided' && scenarios.every(({ premises }) => premises?.length === 0)
      ? 'it knows only rare situations of Raft, so these parts get plain runs instead'
      : undefined;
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
      return instead === 'guided' || instead === 'plain' || (instead === 'holds' && !allowsHolds(test))
        ? searchRun(test, seed, holds)
        : { test, seed, ...salted(instead) };
    }
    const suited = suitedFor(way, tests);
    const plannedRun = { test: random.pick(suited.length > 0 ? suited : tests), seed: random.int(0, LAST_SEED) };
    if (way === 'plain' || suited.length === 0) return plannedRun;
    return { ...plannedRun, ...salted(way === 'guided' ? random.pick(ORDERS) : way) };
  }
}

/** So many runs are aimed at a broken rule before the search goes on as usual. */
const PURSUITS_MAX = 12;
/** A premise that has held is aimed at once the others have had so many more turns. Some never hold for some code. */
const HEAD_START = 3;

/** The results of one part's search so far, and the seed that follows from it. */
class Leads {
  readonly #premises: readonly string[];
  readonly #held = new Set<string>();
  readonly #turns = new Map<string, number>();
  /** The broken rules. `left` is the number of runs that are still to be aimed at one; 0 once it has done harm. */
  readonly #broken = new Map<string, { premises: string[]; left: number }>();
  /** The premises of the rules that have done harm. Runs that aim at them would end in a known failure. */
  readonly #spent = new Set<string>();
  /** Aim → the next seed that may have it. */
  readonly #seeds = new Map<string | undefined, number>();
  readonly #firstSeed: number;

  constructor(test: LabTest, firstSeed: number) {
    this.#premises = test.premises ?? [];
    this.#firstSeed = firstSeed;
  }

  /** The premises of the part that have held in some run, and the others. */
  get premises(): { held: string[]; unreached: string[] } {
    const having = (hasHeld: boolean) => this.#premises.filter((premise) => this.#held.has(premise) === hasHeld);
    return { held: having(true), unreached: having(false) };
  }

  learn({ premises, broken }: RuleReport, hasFailed: boolean): void {
    for (const premise of premises) this.#held.add(premise);
    if (broken === undefined) return;
    const against = premisesAgainst(broken.rule, broken.isOfEntries).filter((each) => this.#premises.includes(each));
    for (const premise of hasFailed ? against : []) this.#spent.add(premise);
    const left = hasFailed ? 0 : (this.#broken.get(broken.rule)?.left ?? PURSUITS_MAX);
    this.#broken.set(broken.rule, { premises: against, left });
  }

  /**
   * The least unused seed with the most urgent aim: a rule that has been broken without harm, or else a premise.
   *
   * @param isGuided false for a run with random faults alone, unless a rule has been broken.
   */
  nextSeed(isGuided: boolean): number {
    const open = [...this.#broken.values()].find(({ premises, left }) => left > 0 && premises.length > 0);
    if (open !== undefined) open.left--;
    const rankOf = (premise: string) => (this.#turns.get(premise) ?? 0) + (this.#held.has(premise) ? HEAD_START : 0);
    const fresh = isGuided ? this.#premises.filter((premise) => !this.#spent.has(premise)) : [];
    const [aim] = (open?.premises ?? fresh).toSorted((a, b) => rankOf(a) - rankOf(b));
    if (aim !== undefined) this.#turns.set(aim, (this.#turns.get(aim) ?? 0) + 1);
    let seed = this.#seeds.get(aim) ?? this.#firstSeed;
    while (aimOf(seed, this.#premises) !== aim) seed++;
    this.#seeds.set(aim, seed + 1);
    return seed;
  }
}
