import { known } from '../../base/assert.ts';
import type { RandomStream } from '../../base/random.ts';
import type { Cell } from '../../execution/plan.ts';
import type { StrategyName } from '../../harness/strategies/registry.ts';
import { HOLD_RUNS } from '../../labs/hold-runs.ts';
import { isSearch, type LabTest } from '../../labs/lab-test/lab-test.ts';
import type { Coverage } from './coverage.ts';

/** Share of the runs that use the search instead of one of the part's tests. */
const SCENARIO_SHARE = 0.6;
/** Share of the guided runs that start from one of the latest worthwhile runs instead of any of them. */
const LATEST_SHARE = 0.5;
const LATEST = 10;

/** A range that has enough seeds, yet keeps tokens short. */
const LAST_SEED = 999_999;
const LAST_SALT = 9_999;

/** The strategies for every language. */
const NAMES: readonly StrategyName[] = ['priorities', 'delays'];

/**
 * The way in which a run is disturbed: by chance alone, by one of the strategies, or by another order of the messages
 * of a run that saw something rare.
 */
export type Way = 'plain' | StrategyName | 'guided';

export const WAYS: readonly Way[] = ['plain', ...NAMES, 'guided'];
export const GO_WAYS: readonly Way[] = [...WAYS, 'goroutines', 'holds'];

export interface NextCellOptions {
  tests: readonly LabTest[];
  /** The generic scenarios. They are chosen more often than the others. */
  scenarios: readonly LabTest[];
  /** Ways to disturb a run, used in turn. */
  ways: readonly Way[];
  random: RandomStream;
}

/** Chooses the next cell to run. */
export class NextCell {
  readonly #tests: readonly LabTest[];
  readonly #scenarios: readonly LabTest[];
  readonly #ways: readonly Way[];
  readonly #random: RandomStream;
  #turn = 0;

  constructor({ tests, scenarios, ways, random }: NextCellOptions) {
    this.#tests = tests;
    this.#scenarios = scenarios;
    this.#ways = ways;
    this.#random = random;
  }

  choose({ worthwhile }: Coverage): Cell {
    const random = this.#random;
    const way = known(this.#ways[this.#turn++ % this.#ways.length], 'way to choose a cell');
    const suited = way === 'holds' ? this.#tests.filter(({ name }) => HOLD_RUNS.has(name)) : this.#tests;
    const cell = { test: this.#chooseTest(suited.length > 0 ? suited : this.#tests), seed: random.int(0, LAST_SEED) };
    // The search delays messages by itself, and a strategy would keep it from judging liveness.
    const isPlain = isSearch(cell.test) ? way !== 'holds' && this.#ways.includes('plain') : suited.length === 0;
    if (way === 'plain' || isPlain) return cell;
    const salt = random.int(0, LAST_SALT);
    const name = way === 'guided' ? random.pick(NAMES) : way;
    const variation = { strategy: { name, salt } };
    if (way !== 'guided' || worthwhile.length === 0) return { ...cell, variation };
    const { test, seed } = random.pick(random.chance(LATEST_SHARE) ? worthwhile.slice(-LATEST) : worthwhile);
    return { test, seed, variation };
  }

  #chooseTest(tests: readonly LabTest[]): LabTest {
    const isScenario = this.#scenarios.length > 0 && this.#random.chance(SCENARIO_SHARE);
    return this.#random.pick(isScenario ? this.#scenarios : tests);
  }
}
