import { showCall } from '../../../testkit/lab-test/observations/calls.ts';
import { cut } from '../../../testkit/lab-test/observations/queries.ts';
import { Mistake } from '../../mistake.ts';
import { canonicalJson, isSequence } from './key-among.ts';
import type { Input, Outcome } from './step.ts';

/** The ways to describe what an operation does to the state, and what it returns. A put on the empty state also looks like an append. */
interface Behaviour {
  effects: string[];
  results: string[];
}

/** Holds a model to its declaration `onlyAppends`, on which the checker counts when it convicts. */
export class OnlyAppends {
  /** What fits all steps of each operation so far. */
  readonly #behaviours = new Map<string, Behaviour>();

  /** @throws Mistake unless the operation does the same in every state: it adds to the state's end, or replaces the state. */
  expectStep(before: string, input: Input, outcome: Outcome): void {
    const key = `${input.method} ${input.args}`;
    const seen = behaviourOf(before, outcome);
    const earlier = this.#behaviours.get(key) ?? seen;
    const effects = seen.effects.filter((each) => earlier.effects.includes(each));
    const results = seen.results.filter((each) => earlier.results.includes(each));
    this.#behaviours.set(key, { effects, results });
    if (effects.length > 0 && results.length > 0) return;
    const call = showCall({ ...input, args: cut(input.args) });
    const deed =
      effects.length === 0
        ? `turns ${cut(before)} into ${cut(outcome.state)}`
        : `returns ${cut(outcome.result ?? 'nothing')} in the state ${cut(before)}`;
    throw new Mistake(
      `the model has onlyAppends, but ${call} ${deed}`,
      'remove onlyAppends, unless the state is a string or an array, an operation always appends the same or sets the same state, and a result is the whole state or a constant',
    );
  }
}

function behaviourOf(before: string, { state, result }: Outcome): Behaviour {
  const old: unknown = JSON.parse(before);
  const next: unknown = JSON.parse(state);
  if (!isSequence(old) || !isSequence(next) || typeof old !== typeof next) return { effects: [], results: [] };
  const [oldText, nextText] = [old, next].map(canonicalJson);
  const isLonger = canonicalJson(next.slice(0, old.length)) === oldText;
  const returned = result && canonicalJson(JSON.parse(result));
  return {
    effects: [`sets ${nextText}`, ...(isLonger ? [`appends ${canonicalJson(next.slice(old.length))}`] : [])],
    results: [
      `returns ${returned}`,
      ...(returned === oldText ? ['returns the old state'] : []),
      ...(returned === nextText ? ['returns the new state'] : []),
    ],
  };
}
