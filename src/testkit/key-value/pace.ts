import { type Evidence, evidence } from '../lab-test/evidence.ts';
import type { Lag } from '../lab-test/lab-test.ts';
import type { Cluster } from '../servers/cluster.ts';
import { expectPrompt, isPrompt } from './expect-prompt.ts';

/** Fewer operations may be slow for a reason of their own, such as the search for the leader. */
const TYPICAL_OPERATIONS = 30;

/** The series that are going on. */
const paces = new WeakMap<Cluster, Pace>();

/** The reason why a test has run out of time, if its operations were slow but still returned. */
export function slownessOf(cluster: Cluster): Lag | undefined {
  return paces.get(cluster)?.slowness();
}

/** Times a long series of operations. Its first ones usually show that it is too slow, and an explanation needs no more. */
export class Pace {
  readonly #cluster: Cluster;
  readonly #startMs: number;
  #lastMs: number;
  #longestMs = 0;
  #operations = 0;
  /** The operation since which the average time has stayed above the limit. */
  #evidence: readonly Evidence[] | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#startMs = cluster.world.nowMs;
    this.#lastMs = this.#startMs;
    paces.set(cluster, this);
  }

  /** Counts an operation that has just returned. */
  count(): void {
    const { lastReturn, nowMs } = this.#cluster.world;
    this.#longestMs = Math.max(this.#longestMs, nowMs - this.#lastMs);
    this.#lastMs = nowMs;
    this.#operations++;
    if (this.#operations < TYPICAL_OPERATIONS || isPrompt(this.#cluster, this.#operations, this.#startMs))
      this.#evidence = undefined;
    else this.#evidence ??= lastReturn && [evidence('consequence', lastReturn, `has made ${this.#summary()}`)];
  }

  /** Ends the series. @throws PropertyViolated when the operations took too long. */
  expectPrompt(): void {
    paces.delete(this.#cluster);
    expectPrompt(this.#cluster, this.#operations, this.#startMs, this.#evidence);
  }

  slowness(): Lag | undefined {
    const hangs = this.#cluster.world.nowMs - this.#lastMs > this.#longestMs;
    if (hangs || this.#evidence === undefined) return undefined;
    return { text: `the clerk has made only ${this.#summary()}`, evidence: this.#evidence, isSlow: true };
  }

  #summary(): string {
    const averageMs = (this.#lastMs - this.#startMs) / this.#operations;
    return `${this.#operations} operations, which took ${averageMs.toFixed(1)} ms each`;
  }
}
