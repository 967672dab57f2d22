import { ownResult } from '../../contract/rsm.ts';
import { durableWrites } from '../../contract/services.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';

/** A request to add one that returned the sum. Calls and returns have numbers in the order in which they took place. */
interface Sum {
  called: number;
  returned: number;
  value: number;
}

/**
 * The requests to add one, and what became of them. A request that failed may have been carried out, or never.
 *
 * Sums are linearizable exactly when they are all different and grow with time: requests that failed explain the gaps.
 */
export class SubmissionLog {
  #clock = 0;
  #submitted = 0;
  readonly #sums: Sum[] = [];

  /** @returns what {@link onSum} wants to know. */
  onSubmit(): number {
    this.#submitted++;
    return this.#clock++;
  }

  onSum(called: number, value: number): void {
    this.#sums.push({ called, returned: this.#clock++, value });
  }

  /** The number of requests that were certainly carried out. */
  get succeeded(): number {
    return this.#sums.length;
  }

  /** The least and the greatest count that the requests so far can have made. */
  get counts(): [least: number, most: number] {
    return [this.#sums.reduce((most, { value }) => Math.max(most, value), 0), this.#submitted];
  }

  /** @throws PropertyViolated when no order of the requests explains the sums. */
  check(): void {
    const byValue = [...this.#sums].sort((a, b) => a.value - b.value);
    for (const [i, { value }] of byValue.entries()) {
      if (value === byValue[i + 1]?.value)
        throw new PropertyViolated(ownResult, { kind: 'impossible-sum', sum: value });
    }
    const highest = byValue.at(-1)?.value ?? 0;
    if (highest > this.#submitted) {
      throw new PropertyViolated(ownResult, {
        kind: 'impossible-sum',
        sum: highest,
        requests: this.#submitted,
      });
    }
    const byReturn = [...this.#sums].sort((a, b) => a.returned - b.returned);
    let next = 0;
    let before = 0;
    for (const { called, value } of this.#sums.toSorted((a, b) => a.called - b.called)) {
      while ((byReturn[next]?.returned ?? Number.POSITIVE_INFINITY) < called) {
        before = Math.max(before, byReturn[next++]!.value);
      }
      if (value > before) continue;
      throw new PropertyViolated(durableWrites, {
        kind: 'impossible-sum',
        sum: value,
        earlier: before,
      });
    }
  }
}
