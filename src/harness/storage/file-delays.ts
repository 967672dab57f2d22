import type { RandomStream } from '../../base/random.ts';
import type { DeviceWorld } from '../nodes/runtime.ts';
import type { SimNode } from '../nodes/sim-node.ts';

/** The time of every operation, ms. Reading and writing long files takes longer. */
const LATENCY_MS = [1, 2] as const;
/** The speed of reading and writing: about a megabyte a second, slow enough to be interrupted. */
const CHARS_PER_MS = 1_000;
/**
 * A process that has waited this long for files gets them at the speed of a real machine's cache. Some solutions open a
 * file for every word, and their tasks must not take longer than the lab's ten seconds for that.
 */
const SLOW_MS = 6_000;
const CACHE_SPEEDUP = 100;

/** The shortest time that a write of this text takes, without the cache. */
export function leastWriteMs(text: string): number {
  return LATENCY_MS[0] + text.length / CHARS_PER_MS;
}

/** Draws the times that operations on shared files take. */
export class FileDelays {
  readonly #random: RandomStream;
  readonly #waitedMs = new Map<SimNode, number>();

  constructor(world: DeviceWorld) {
    this.#random = world.stream('files');
  }

  /** @param length that of what is read or written. */
  drawMs(node: SimNode, length: number): number {
    const slowMs = this.#random.between(...LATENCY_MS) + length / CHARS_PER_MS;
    const waitedMs = this.#waitedMs.get(node) ?? 0;
    this.#waitedMs.set(node, waitedMs + slowMs);
    return waitedMs < SLOW_MS ? slowMs : slowMs / CACHE_SPEEDUP;
  }
}
