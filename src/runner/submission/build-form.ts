import type { Answer } from '../../base/sandbox/sandboxed-script.ts';
import type { ProbedFile } from './probed-file.ts';

/**
 * Sends a message to a worker that outlives the command, and runs one of our bundled programs. Undefined if that worker dies.
 * Only messages with the same `key` go to the same worker.
 */
export type AskWorker = (
  worker: { script: string; key: string; memoryMb: number },
  message: object,
) => Promise<Answer | undefined>;

/** The way in which code is built. */
export interface BuildForm {
  /** True for the hooks that a race detector needs, if the compiler's release is tested. The runs are the same either way. */
  isInstrumented?: boolean | undefined;
  /** True to take no earlier build from the cache. */
  isAnew?: boolean | undefined;
  /** The files with added prints. */
  probed?: readonly ProbedFile[] | undefined;
  /** Present if a worker may compile trusted code, instead of this process. */
  askWorker?: AskWorker | undefined;
}
