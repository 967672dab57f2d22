import type { Cell } from '../../execution/plan.ts';
import type { Situations } from '../../labs/lab-test/observed-run/situations.ts';

/** Number of runs kept as starting points for new ones. */
const MAX_RUNS = 200;

/**
 * The rare situations that runs have been in, and roughly how often: once, twice, up to four, up to eight times … A run
 * that was the first in a situation is worth repeating with its messages in another order.
 */
export class Coverage {
  readonly #seen = new Set<string>();
  readonly #worthwhile: Cell[] = [];

  /** Number of different situations seen. */
  get size(): number {
    return this.#seen.size;
  }

  /** The runs that were the first in some situation, oldest first. */
  get worthwhile(): readonly Cell[] {
    return this.#worthwhile;
  }

  add(cell: Cell, situations: Situations): void {
    const before = this.#seen.size;
    for (const [name, count] of Object.entries(situations)) {
      if (count > 0) this.#seen.add(`${cell.test.id} ${name} ${31 - Math.clz32(count)}`);
    }
    if (this.#seen.size === before) return;
    this.#worthwhile.push(cell);
    if (this.#worthwhile.length > MAX_RUNS) this.#worthwhile.shift();
  }
}
