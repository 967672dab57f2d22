import { Mistake } from '../mistake.ts';
import { isAssertion } from './assertions.ts';

export type Condition = () => unknown;

/** Follows the conditions of `until`, to tell one that is false from one that gives no answer. */
export class Conditions {
  readonly #lastAnswers = new WeakMap<Condition, unknown>();
  readonly #onThrown: (error: unknown) => void;

  constructor(onThrown: (error: unknown) => void) {
    this.#onThrown = onThrown;
  }

  check(condition: Condition): boolean | Promise<unknown> {
    const note = (answer: unknown): boolean => {
      this.#lastAnswers.set(condition, answer);
      return Boolean(answer);
    };
    try {
      const answer = condition();
      if (!(answer instanceof Promise)) return note(answer);
      // A promise that depended on this one would change the order of concurrent calls.
      const promise = Promise.resolve(answer);
      promise.then(note, (error: unknown) => this.#onThrown(this.#blamed(condition, error)));
      return promise;
    } catch (error) {
      throw this.#blamed(condition, error);
    }
  }

  /** The reason why a condition that has timed out says nothing about the solution. */
  mistakeOf(condition: Condition): Mistake | undefined {
    if (this.#lastAnswers.get(condition) !== undefined) return undefined;
    return new Mistake(
      'the condition of until() returns undefined, instead of true or false',
      'look for a missing `return` or `await`; to search an array, use some() instead of find()',
    );
  }

  /** Other libraries wait until an assertion passes. A condition that has answered before is asserting an invariant instead. */
  #blamed(condition: Condition, error: unknown): unknown {
    if (!isAssertion(error) || this.#lastAnswers.get(condition) !== undefined) return error;
    const mistake = new Mistake(
      'an assertion fails in the condition of until(), which has not yet returned true or false',
      'until() does not repeat a failed assertion: return false while the test has to wait',
    );
    return Object.assign(mistake, { stack: error.stack });
  }
}
