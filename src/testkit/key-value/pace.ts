import { LABRPC } from '../../harness/network/profile.ts';
import { promptReplication } from '../contract/replicated.ts';
import { type SeenPace, showPace } from '../lab-test/actions/services.ts';
import { type Evidence, evidence } from '../lab-test/failure.ts';
import type { Lag } from '../lab-test/lab-test.ts';
import type { Cluster } from '../servers/cluster.ts';

/** A request, the entry to a follower, and two answers. They cost next to nothing in the course's own tests. */
const MESSAGES = 4;
/** The course's limit is a third of a heartbeat interval. */
export const OPERATION_MS = 100 / 3 + MESSAGES * Math.max(...LABRPC.latencyMs);

/** Tells whether operations of a single client were fast enough since `startMs`, one after the other. */
export function isPrompt({ world }: Cluster, operations: number, startMs: number): boolean {
  return (world.nowMs - startMs) / operations <= OPERATION_MS;
}

/** @throws PropertyViolated when operations of a single client took too long since `startMs`, one after the other. */
export function expectPrompt(
  cluster: Cluster,
  operations: number,
  startMs: number,
  evidence?: readonly Evidence[],
): void {
  if (isPrompt(cluster, operations, startMs)) return;
  cluster.failOrWarn(promptReplication, {
    kind: 'slow-operations',
    count: operations,
    sinceMs: startMs,
    nowMs: cluster.world.nowMs,
    mostMs: OPERATION_MS,
    ...(evidence && { evidence }),
  });
}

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
    else this.#evidence ??= lastReturn && [evidence('consequence', lastReturn, { kind: 'is-slow', ...this.#pace })];
  }

  /** Ends the series. @throws PropertyViolated when the operations took too long. */
  expectPrompt(): void {
    paces.delete(this.#cluster);
    expectPrompt(this.#cluster, this.#operations, this.#startMs, this.#evidence);
  }

  slowness(): Lag | undefined {
    const hangs = this.#cluster.world.nowMs - this.#lastMs > this.#longestMs;
    if (hangs || this.#evidence === undefined) return undefined;
    return { text: `the clerk has made only ${showPace(this.#pace)}`, evidence: this.#evidence, isSlow: true };
  }

  get #pace(): SeenPace {
    return { operations: this.#operations, averageMs: (this.#lastMs - this.#startMs) / this.#operations };
  }
}
