import { isDeepStrictEqual } from 'node:util';
import { accept, type Model, type Operation, type Outcome, reject, validateLinearization } from 'porcupine-ts';
import { known } from '../../../base/assert.ts';
import { uniqueBy } from '../../../base/group-by.ts';
import { countModelStep, searchOrder, shortestIllegalPast } from '../../../checker/check-linearizable.ts';
import type { DeclaredLab } from '../../../testkit/lab-test/user-scenario.ts';
import type { Input, LabCode } from '../lab-code.ts';
import { isSequence, keyAmong } from './key-among.ts';

export type Call = Operation<Input, string>;
type JsonModel = Model<string, Input, string>;

/** A new step is a question to the lab's realm, which may be in another process. */
const STEPS_MAX = 200_000;
/** A search that takes this part of the budget is near the limit. */
const NEAR_SHARE = 0.25;
/** The part of the budget for a search that may be in vain. */
const GUESS_SHARE = 0.1;
/** The most results that are tried in place of a wrong one. */
const TRIALS_MAX = 12;

/** The first result that no order explains. */
export interface Conviction {
  wrong: Call;
  /** The other operations on its key until then. */
  earlier: Call[];
  /** Right results, as JSON. There is at least one. */
  allowed: string[];
  isComplete: boolean;
}

/** Judges histories by the model of a lecturer's lab. */
export class HistoryChecker {
  /** The most steps that one search has taken. */
  mostSteps = 0;
  readonly #declared: NonNullable<DeclaredLab['model']>;
  readonly #code: Pick<LabCode, 'step'>;
  readonly #maxSteps: number;
  readonly #exact: JsonModel;
  readonly #merging: JsonModel;

  constructor({ name, model }: DeclaredLab, code: Pick<LabCode, 'step'>, maxSteps: number = STEPS_MAX) {
    this.#declared = known(model, 'model');
    this.#code = code;
    this.#maxSteps = maxSteps;
    const { initial, isPerKey } = this.#declared;
    this.#exact = {
      name,
      init: () => JSON.stringify(initial),
      step(before, input, output) {
        countModelStep();
        const { state, result } = code.step(before, input);
        if (result === undefined || output === undefined || result === output) return accept(state);
        // Only the order of an object's keys is free.
        const isSame = result.length === output.length && isDeepStrictEqual(JSON.parse(result), JSON.parse(output));
        return isSame ? accept(state) : reject();
      },
      partitionKey: ({ args }) => (isPerKey ? JSON.stringify(JSON.parse(args)[0] ?? null) : ''),
      stateKey: (state) => state,
    };
    this.#merging = { ...this.#exact, stateKeyAmong: keyAmong };
  }

  get isNearLimit(): boolean {
    return this.mostSteps >= this.#maxSteps * NEAR_SHARE;
  }

  /** `ok` always means that the model has replayed an order. @param likelyOrder places in the history, which are tried first. */
  check(calls: readonly Call[], likelyOrder: readonly number[] = []): Outcome {
    if (this.#explains(calls, likelyOrder)) return 'ok';
    const { onlyAppends } = this.#declared;
    const guess = this.#search(this.#merging, calls, onlyAppends ? 1 : GUESS_SHARE);
    if (guess.order !== undefined && this.#explains(calls, guess.order)) return 'ok';
    if (!onlyAppends || guess.outcome === 'ok') return this.#search(this.#exact, calls).outcome;
    this.#probe(calls);
    return guess.outcome;
  }

  /** Undefined if the budget is too small to tell which result is the first wrong one. @param calls an illegal history. */
  convict(calls: readonly Call[]): Conviction | undefined {
    const model = this.#declared.onlyAppends ? this.#merging : this.#exact;
    const { wrong, others } = shortestIllegalPast(model, calls, { maxSteps: this.#maxSteps, diagnose: false });
    const earlier = others.filter(({ input }) => this.#keyOf(input) === this.#keyOf(wrong.input));
    const { output: _, ...unchecked } = wrong;
    const past = [...earlier, unchecked];
    const { order } = this.#search(model, past);
    if (order === undefined || !this.#explains(past, order)) return undefined;
    const before = order.slice(0, order.indexOf(earlier.length)).map((place) => known(past[place], 'operation'));
    const witnessed = known(this.#code.step(this.#stateAfter(before), wrong.input).result, 'result of the model');
    const candidates = this.#resultsFor(wrong, earlier, model).filter((each) => each !== witnessed);
    const trials = candidates.slice(-TRIALS_MAX).map((output) => {
      const trial = [...earlier, { ...wrong, output }];
      const found = this.#search(model, trial, GUESS_SHARE);
      return {
        output,
        isRight: found.order && this.#explains(trial, found.order),
        isOpen: found.outcome === 'unknown',
      };
    });
    // Of merged states, the search has seen only one. Without concurrency, there is no other.
    const isExhaustive = model === this.#exact || !hasConcurrency(past);
    return {
      wrong,
      earlier,
      allowed: [witnessed, ...trials.filter(({ isRight }) => isRight).map(({ output }) => output)],
      isComplete: isExhaustive && trials.length === candidates.length && trials.every(({ isOpen }) => !isOpen),
    };
  }

  /** Searches as if the last result of each key were wrong, which costs more than to find the order of right results. */
  rehearse(calls: readonly Call[]): void {
    const isChecked = ({ input, output }: Call) =>
      output !== undefined && this.#code.step(this.#exact.init(), input).result !== undefined;
    const last = uniqueBy(calls.filter(isChecked).reverse(), ({ input }) => this.#keyOf(input));
    const model = this.#declared.onlyAppends ? this.#merging : this.#exact;
    for (const read of last) {
      const others = calls.filter((call) => call !== read && this.#keyOf(call.input) === this.#keyOf(read.input));
      this.#search(model, [...others, { ...read, output: '{"is":"no result"}' }], NEAR_SHARE);
    }
  }

  #search(model: JsonModel, calls: readonly Call[], share = 1): ReturnType<typeof searchOrder> {
    const found = searchOrder(model, calls, Math.ceil(this.#maxSteps * share));
    this.mostSteps = Math.max(this.mostSteps, found.steps);
    return found;
  }

  /** The results that the model gives for an operation, in any order that a search tries. */
  #resultsFor(wrong: Call, earlier: readonly Call[], model: JsonModel): string[] {
    const results = new Set<string | undefined>();
    const step: JsonModel['step'] = (before, input, ...rest) => {
      if (input === wrong.input) results.add(this.#code.step(before, input).result);
      return model.step(before, input, ...rest);
    };
    this.#search({ ...model, step }, [...earlier, wrong]);
    return [...results].filter((each) => each !== undefined);
  }

  /**
   * A search that merges states never sees the long ones, in which a log may drop its oldest item, nor the one that an operation
   * compares with. So each operation also takes a step in these, which shows a wrong `onlyAppends`.
   */
  #probe(calls: readonly Call[]): void {
    const { initial } = this.#declared;
    const states = new Map<unknown, string>();
    for (const { input } of calls) {
      const key = this.#keyOf(input);
      states.set(key, this.#code.step(states.get(key) ?? this.#exact.init(), input).state);
    }
    for (const { input } of calls) {
      const args: unknown[] = JSON.parse(input.args);
      const named = [initial, ...args].filter((each) => isSequence(each) && typeof each === typeof initial);
      for (const state of named) this.#code.step(JSON.stringify(state), input);
      this.#code.step(known(states.get(this.#keyOf(input)), 'last state'), input);
    }
  }

  #explains(calls: readonly Call[], order: readonly number[]): boolean {
    return validateLinearization(this.#exact, calls, order) === undefined;
  }

  #stateAfter(calls: readonly Call[]): string {
    return calls.reduce((state, { input }) => this.#code.step(state, input).state, this.#exact.init());
  }

  #keyOf(input: Input): unknown {
    return this.#exact.partitionKey?.(input);
  }
}

function hasConcurrency(calls: readonly Call[]): boolean {
  const byCall = calls.toSorted((a, b) => a.callAt - b.callAt);
  return byCall.slice(1).some(({ callAt }, place) => callAt < (byCall[place]?.returnAt ?? Number.POSITIVE_INFINITY));
}
