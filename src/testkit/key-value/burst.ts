/**
 * Tells clients when to work. A burst is a number of operations that clients may begin, all at the same time and as fast
 * as they can. Then they rest until the next burst. So operations overlap, and the cost of a test is bounded.
 */
export class Burst {
  #left = 0;
  #isOver = false;
  readonly #waiting: ((mayWork: boolean) => void)[] = [];

  /** Resolves to true when the caller may begin an operation, and to false when the work is over. */
  turn(): Promise<boolean> {
    if (this.#isOver) return Promise.resolve(false);
    if (this.#left > 0) {
      this.#left--;
      return Promise.resolve(true);
    }
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
    });
  }

  /** Lets clients begin that many operations. Operations that are left of the last burst are void. */
  start(operations: number): void {
    this.#left = operations;
    while (this.#left > 0 && this.#waiting.length > 0) {
      this.#left--;
      this.#waiting.shift()?.(true);
    }
  }

  end(): void {
    this.#isOver = true;
    for (const resolve of this.#waiting.splice(0)) resolve(false);
  }
}
