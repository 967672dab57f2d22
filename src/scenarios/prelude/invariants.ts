import type { Complaint, Returned, StateChanges } from '../protocol.ts';
import { strict } from './stubs.ts';
import type { StudentValues } from './student-values.ts';

/** An array with a function's value, or else the reason why it has none. */
export type Evaluated = [value: unknown] | Complaint;

type Invariant = (states: object) => unknown;

/**
 * Calls a lab's invariants with the latest states, which stay in this realm.
 *
 * Following the reads of a state costs several times as much as the invariant itself. So an invariant gets plain values, unless its reads may
 * tell something new about the student's fields, or it has tripped over a value.
 */
export class Invariants {
  readonly #values: StudentValues;
  readonly #evaluate: (code: Invariant, states: object) => Evaluated;
  readonly #states = new Map<string, (Returned | null)[]>();
  /** The invariants whose reads have been followed since a state last brought news. */
  readonly #followed = new Set<Invariant>();

  constructor(values: StudentValues, evaluate: (code: Invariant, states: object) => Evaluated) {
    this.#values = values;
    this.#evaluate = evaluate;
  }

  check(invariant: Invariant, changes: StateChanges): Evaluated {
    const values = this.#values;
    this.#update(changes);
    const following = () => this.#call(invariant, (all) => values.states(all));
    const isDue = !this.#followed.has(invariant) || values.fields.isInDoubt;
    this.#followed.add(invariant);
    if (isDue) return following();
    const answer = this.#call(invariant, (all) => values.plainStates(all));
    if (Array.isArray(answer) || answer.expected !== undefined) return answer;
    const again = following();
    // An invariant with a memory may not trip twice.
    return Array.isArray(again) ? { ...answer, badValue: undefined } : again;
  }

  #update(changes: StateChanges): void {
    for (const [kind, ...nodes] of changes) {
      const states = this.#states.getOrInsertComputed(kind, () => []);
      for (const [at, change] of nodes.entries()) {
        if (change === true) continue;
        const state = change && { node: change[0], method: 'state', args: '[]', result: change[1] };
        states[at] = state;
        if (state && this.#values.fields.bringsNews(state)) this.#followed.clear();
      }
    }
  }

  #call(invariant: Invariant, statesOf: (all: readonly (Returned | null)[]) => unknown[]): Evaluated {
    const byKind = Object.fromEntries(this.#states.entries().map(([kind, all]) => [kind, statesOf(all)]));
    return this.#evaluate(invariant, strict('the argument of an invariant', byKind, {}));
  }
}
