import { EVERYDAY_TEXTS, ODD_TEXTS } from '../../key-value/everyday-texts.ts';
import type { Draws } from '../draws.ts';

/** Every kind of key and value that the instructions allow. */
export const ANY_TEXTS: readonly string[] = [...new Set([...ODD_TEXTS, ...EVERYDAY_TEXTS])];
/** With more concurrent clients, equal values leave the checker too many orders to try. */
const CLIENTS_WITH_EQUAL_VALUES = 6;
const LARGE_VALUES_MAX = 2;
const STEMS = ['v0', 'v1', 'v2'];

/** The keys and values of a run. Its values are unique and of some size, or a few short ones that recur, or both. */
export class Texts {
  readonly keys: readonly string[];
  readonly #draws: Draws;
  readonly #recurring: readonly string[];
  readonly #recurringShare: number;
  readonly #chars: number;
  #largeLeft: number;
  #count = 0;

  /** @param largeShare the share of the runs with a few values of up to 80 kB. */
  constructor(
    draws: Draws,
    { clients, largeShare, keys }: { clients: number; largeShare: number; keys?: readonly string[] },
  ) {
    const { random } = draws;
    this.#draws = draws;
    this.keys = keys ?? Array.from({ length: random.pick([1, 1, 2, 2, 4]) }, (_, i) => `k${i}`);
    this.#recurring = [...STEMS.slice(0, random.int(1, 2)), ''];
    this.#recurringShare = clients <= CLIENTS_WITH_EQUAL_VALUES ? random.pick([0, 0.2, 0.5, 1]) : 0;
    this.#chars = random.chance(0.3) ? draws.quantity('chars', [20, 600]) : 0;
    this.#largeLeft = random.chance(largeShare) ? LARGE_VALUES_MAX : 0;
  }

  key(): string {
    return this.#draws.random.pick(this.keys);
  }

  value(): string {
    const { random } = this.#draws;
    if (random.chance(this.#recurringShare)) return random.pick(this.#recurring);
    const stem = random.pick(STEMS);
    const isLarge = this.#largeLeft > 0 && random.chance(0.3);
    if (isLarge) this.#largeLeft--;
    const chars = isLarge ? this.#draws.quantity('chars', [10_000, 80_000]) : this.#chars;
    return `${`x ${++this.#count} ${stem} `.padEnd(chars, '.')}y`;
  }
}
