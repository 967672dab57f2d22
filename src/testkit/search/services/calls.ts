import { background } from '../../lab-test/background.ts';

/** Calls that go on while the driver does something else. None is forgotten, and an error in one ends the run at once. */
export class Calls {
  readonly #open = new Set<Promise<unknown>>();
  #fail: (error: unknown) => void = () => {};
  readonly #failure = background(
    new Promise<never>((_, reject) => {
      this.#fail = reject;
    }),
  );

  /** The number of calls that have not returned. */
  get open(): number {
    return this.#open.size;
  }

  add(call: Promise<unknown>): void {
    this.#open.add(call);
    call.then(() => this.#open.delete(call), this.#fail);
  }

  /** Lets an error in a call end the run. Nobody waits for that call. */
  watch(call: Promise<unknown>): void {
    call.catch(this.#fail);
  }

  /** Resolves when the calls so far have returned. */
  returned(): Promise<unknown> {
    return Promise.all(this.#open);
  }

  /** Settles like the scenario, unless a call fails first. */
  during(scenario: Promise<void>): Promise<void> {
    return Promise.race([scenario, this.#failure]);
  }
}
