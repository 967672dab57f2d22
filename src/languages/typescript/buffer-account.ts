import { collectGarbage } from '../../base/engine-options.ts';
import { RUN_LIMITS } from '../../harness/run-limits.ts';

/** Both a worker and a sandboxed child are started with the config's memory as the size of their heap. */
const HEAP_MB = Number(/--max-old-space-size=(\d+)/.exec(process.execArgv.join(' '))?.[1] ?? Number.POSITIVE_INFINITY);

/** Finding out what is still held takes a garbage collection, so it waits for this share of the limit in new buffers. */
const SHARE_BETWEEN_LOOKS = 1 / 16;

/**
 * Limits the buffers of a run's nodes, which lie outside V8's heap. The sandbox has room for more, but its own limit depends on
 * the system, and other hosts lack it.
 */
export class BufferAccount {
  readonly #limitBytes = RUN_LIMITS.buffersPerHeap * HEAP_MB * 2 ** 20;
  /** The nodes may make buffers of this size before the next look. */
  #creditBytes = this.#limitBytes;

  /** Takes the size of the buffers that a step has made. Returns false if the step, or all nodes together, have too many. */
  admits(bytes: number): boolean {
    if (bytes > this.#limitBytes) return false;
    this.#creditBytes -= bytes;
    if (this.#creditBytes >= 0) return true;
    const leftBytes = this.#limitBytes - heldBytes();
    this.#creditBytes = Math.max(leftBytes, SHARE_BETWEEN_LOOKS * this.#limitBytes);
    return leftBytes >= 0;
  }
}

function heldBytes(): number {
  // V8 frees the buffers of one collection in the background, and waits for that when the next one begins.
  collectGarbage();
  collectGarbage();
  return process.getBuiltinModule('node:v8').getHeapStatistics().external_memory;
}
