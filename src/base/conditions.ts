/** Lets tasks wait for conditions that other tasks bring about. */
export class Conditions {
  #waiting: (() => void)[] = [];

  /** Resolves when the condition holds. It is checked now, and after each {@link signal}. */
  async until(holds: () => boolean): Promise<void> {
    while (!holds()) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  signal(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
  }
}
