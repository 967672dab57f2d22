import { Child, type ChildOptions } from './child.ts';
import type { BrokenChannel } from './frames.ts';
import type { Death } from './nodes-died.ts';
import { PipeMaker } from './pipes.ts';

export interface ChildPoolOptions extends Omit<ChildOptions, 'pipes'> {
  /** So many unused children are started ahead of time. */
  spares: number;
  /** Are children that are given back handed out again? */
  isReusing: boolean;
}

/**
 * The children of one submission. A child that has served a test has compiled the submission's code, and is quick
 * with the next test. If that child dies then, an earlier test may be the reason.
 */
export class ChildPool {
  readonly #options: ChildOptions & ChildPoolOptions;
  readonly #spares: Child[] = [];
  readonly #used: Child[] = [];
  /** The children that have been given back at least once. */
  readonly #served = new WeakSet<Child>();
  #hasUsedDied = false;
  /** Number of children that were killed from outside since a run has last ended without a repetition. */
  #killed = 0;

  constructor(options: ChildPoolOptions) {
    this.#options = { ...options, pipes: new PipeMaker() };
  }

  /** A child that has served before, or else a new one. */
  take(): Child {
    const used = this.#used.pop();
    if (used !== undefined) return used;
    const child = this.#spares.shift() ?? new Child(this.#options);
    while (this.#spares.length < this.#options.spares) this.#spares.push(new Child(this.#options));
    return child;
  }

  /** @param child still runs. */
  giveBack(child: Child): void {
    if (!this.#options.isReusing) {
      child.close();
      return;
    }
    this.#served.add(child);
    this.#used.push(child);
  }

  /** @param child has run none of the submission's code. */
  putBackUnused(child: Child): void {
    this.#spares.unshift(child);
  }

  /** See {@link Child.death}. */
  async death(child: Child, cause: BrokenChannel): Promise<Death> {
    if (this.#served.has(child)) this.#hasUsedDied = true;
    const death = await child.death(cause);
    // A system that is out of memory may kill any process. After a second time, the run has no verdict.
    if (death.kind === 'ended' && death.cause === 'killed' && this.#killed++ === 0) this.#hasUsedDied = true;
    return death;
  }

  /** Has a child died that had served before, or that the system has killed? Says so once. */
  hasUsedDied(): boolean {
    const hasUsedDied = this.#hasUsedDied;
    this.#hasUsedDied = false;
    if (!hasUsedDied) this.#killed = 0;
    return hasUsedDied;
  }

  close(): void {
    for (const child of [...this.#spares.splice(0), ...this.#used.splice(0)]) child.close();
    this.#options.pipes.close();
  }
}
