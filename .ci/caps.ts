// A test that fills the memory or the disk would take the whole machine with it, and leave no trace of which test it was.
import { execFile } from 'node:child_process';
import { killEach, treeOf, usageOf } from '../src/base/sandbox/process-tree.ts';

export interface Usage {
  memoryMb: number;
  diskMb: number;
}

export const CAPS: Usage = { memoryMb: 6_000, diskMb: 4_000 };

const MEMORY_EVERY_MS = 1_000;
const DISK_EVERY_MS = 10_000;
const NAMES: Record<keyof Usage, string> = { memoryMb: 'memory', diskMb: 'temporary files' };

/** Samples the memory of a process with its descendants, and the size of their temporary folder. It kills them at a cap. */
export class Caps implements Disposable {
  /** It lacks what has never been sampled. */
  readonly peak: Partial<Usage> = {};
  /** The cap that was exceeded, in words. */
  excess: string | undefined;
  readonly #pid: number;
  readonly #caps: Usage;
  readonly #timers = new DisposableStack();

  constructor(pid: number, folder: string, caps: Usage = CAPS) {
    this.#pid = pid;
    this.#caps = caps;
    const sampleMemory = (): void => this.#note('memoryMb', usageOf(pid).bytes / 2 ** 20);
    // `du` also fails for files that vanish meanwhile, but still prints the sum.
    const sampleDisk = (): unknown =>
      execFile('du', ['-sm', folder], (_, sum) => this.#note('diskMb', Number.parseInt(sum, 10)));
    this.#timers.use(setInterval(sampleMemory, MEMORY_EVERY_MS));
    this.#timers.use(setInterval(sampleDisk, DISK_EVERY_MS));
  }

  [Symbol.dispose](): void {
    this.#timers.dispose();
  }

  #note(what: keyof Usage, megabytes: number): void {
    if (this.#timers.disposed || Number.isNaN(megabytes)) return;
    this.peak[what] = Math.max(this.peak[what] ?? 0, Math.ceil(megabytes));
    if (megabytes <= this.#caps[what]) return;
    this.excess = `was killed with ${this.peak[what]} MB of ${NAMES[what]}; .ci/caps.ts allows ${this.#caps[what]} MB`;
    killEach(treeOf(this.#pid));
  }
}
