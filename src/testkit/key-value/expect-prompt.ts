import { LABRPC } from '../../harness/network/profile.ts';
import { type Evidence, evidence } from '../lab-test/evidence.ts';
import type { Cluster } from '../servers/cluster.ts';
import { promptReplication } from './properties.ts';

/** A request, the entry to a follower, and two answers. They cost next to nothing in the course's own tests. */
const MESSAGES = 4;
/** The course's limit is a third of a heartbeat interval. */
const LIMIT_MS = 100 / 3 + MESSAGES * Math.max(...LABRPC.latencyMs);
/** Fewer operations may be slow for a reason of their own, such as the search for the leader. */
const TYPICAL_OPERATIONS = 30;

/** Tells whether operations of a single client were fast enough since `startMs`, one after the other. */
export function isPrompt({ world }: Cluster, operations: number, startMs: number): boolean {
  return (world.nowMs - startMs) / operations <= LIMIT_MS;
}

/** @throws PropertyViolated when operations of a single client took too long since `startMs`, one after the other. */
export function expectPrompt(
  cluster: Cluster,
  operations: number,
  startMs: number,
  evidence?: readonly Evidence[],
): void {
  if (isPrompt(cluster, operations, startMs)) return;
  const averageMs = (cluster.world.nowMs - startMs) / operations;
  cluster.fail(promptReplication, {
    message: 'operations take too long',
    expected: `at most ${LIMIT_MS.toFixed(1)} ms each, with ${operations} of them one after the other`,
    actual: `${averageMs.toFixed(1)} ms each`,
    ...(evidence && { evidence }),
  });
}

/** Times a long series of operations. Its first ones usually show that it is too slow, and an explanation needs no more. */
export class Pace {
  readonly #cluster: Cluster;
  readonly #startMs: number;
  #operations = 0;
  /** The return from which on the average has stayed above the limit. */
  #evidence: readonly Evidence[] | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#startMs = cluster.world.nowMs;
  }

  /** Counts an operation that has just returned. */
  count(): void {
    if (++this.#operations < TYPICAL_OPERATIONS || isPrompt(this.#cluster, this.#operations, this.#startMs)) {
      this.#evidence = undefined;
      return;
    }
    const { lastReturn, nowMs } = this.#cluster.world;
    const text = `ends operation ${this.#operations}; on average, each has taken ${((nowMs - this.#startMs) / this.#operations).toFixed(1)} ms`;
    this.#evidence ??= lastReturn && [evidence('consequence', lastReturn, text)];
  }

  /** @throws PropertyViolated when the operations took too long. */
  expectPrompt(): void {
    expectPrompt(this.#cluster, this.#operations, this.#startMs, this.#evidence);
  }
}
