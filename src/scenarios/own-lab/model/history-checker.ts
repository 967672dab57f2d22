import { isDeepStrictEqual } from 'node:util';
import {
  accept,
  type Outcome as Decision,
  type Model,
  type Operation,
  reject,
  validateLinearization,
} from 'porcupine-ts';
import { known } from '../../../base/assert.ts';
import { uniqueBy } from '../../../base/group-by.ts';
import { remembered } from '../../../base/remembered.ts';
import { countModelStep, searchOrder, shortestIllegalPast } from '../../../checker/check-linearizable.ts';
import type { DeclaredLab } from '../../../testkit/lab-test/user-scenario.ts';
import { parseExactly } from '../../exact-json.ts';
import type { LabCode } from '../lab-code.ts';
import { isSequence, keyAmong } from './key-among.ts';
import type { Input, Outcome } from './step.ts';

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

/** A step may have several outcomes, so the checker's state is a set of the model's states: their JSON, with one on each line. */
const membersOf = (states: string): string[] => states.split('\n');
const setOf = (states: readonly string[]): string => [...new Set(states)].sort().join('\n');

/** The first result that no order explains. */
export interface Conviction {
  wrong: Call;
  /** The other operations on its key until then. */
  earlier: Call[];
  /** Right results, as JSON. There is none if the operation had to wait. */
  allowed: string[];
  isComplete: boolean;
}

class TooManyStates extends Error {}

/** Judges histories by the model of a lecturer's lab. */
export class HistoryChecker {
  /** The most steps that one search has taken. */
  mostSteps = 0;
  readonly #declared: NonNullable<DeclaredLab['model']>;
  readonly #code: Pick<LabCode, 'outcomes'>;
  readonly #maxSteps: number;
  readonly #exact: JsonModel;
  readonly #merging: JsonModel;
  /** The steps that sets of states have added to the current search, beyond those that it counts itself. */
  #furtherSteps = 0;

  constructor({ name, model }: DeclaredLab, code: Pick<LabCode, 'outcomes'>, maxSteps: number = STEPS_MAX) {
    this.#declared = known(model, 'model');
    this.#code = code;
    this.#maxSteps = maxSteps;
    const { initial, isPerKey } = this.#declared;
    this.#exact = {
      name,
      init: () => JSON.stringify(initial),
      step: (before, input, output) => {
        const states = this.#outcomesOf(before, input).filter(({ result }) => fits(result, output));
        return states.length > 0 ? accept(setOf(states.map(({ state }) => state))) : reject();
      },
      partitionKey: ({ args }) => (isPerKey ? JSON.stringify((parseExactly(args) as unknown[])[0] ?? null) : ''),
      stateKey: (state) => state,
    };
    this.#merging = {
      ...this.#exact,
      stateKeyAmong(results) {
        const keyOf = remembered(keyAmong(results));
        return remembered((states: string) => setOf(membersOf(states).map((state) => keyOf(state))));
      },
    };
  }

  get isNearLimit(): boolean {
    return this.mostSteps >= this.#maxSteps * NEAR_SHARE;
  }

  /** `ok` always means that the model has replayed an order. @param likelyOrder places in the history, which are tried first. */
  check(calls: readonly Call[], likelyOrder: readonly number[] = []): Decision {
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
    this.#furtherSteps = 0;
    return unlessTooMany(() => this.#convict(calls));
  }

  #convict(calls: readonly Call[]): Conviction | undefined {
    const model = this.#declared.onlyAppends ? this.#merging : this.#exact;
    const { wrong, others } = shortestIllegalPast(model, calls, { maxSteps: this.#maxSteps, diagnose: false });
    const earlier = others.filter(({ input }) => this.#keyOf(input) === this.#keyOf(wrong.input));
    const { output: _, ...unchecked } = wrong;
    const past = [...earlier, unchecked];
    const { order, outcome } = this.#search(model, past);
    if (outcome === 'illegal' && this.#declared.mayWait?.includes(wrong.input.method)) {
      const { returnAt: __, ...pending } = unchecked;
      const isFirst = this.#search(model, [...earlier, pending]).outcome === 'ok';
      return isFirst ? { wrong, earlier, allowed: [], isComplete: true } : undefined;
    }
    if (order === undefined || !this.#explains(past, order)) return undefined;
    const before = order.slice(0, order.indexOf(earlier.length)).map((place) => known(past[place], 'operation'));
    const there = this.#outcomesOf(this.#stateAfter(before), wrong.input);
    const results = [...new Set(there.flatMap(({ result }) => result ?? []))];
    // Of several outcomes, the later operations may rule some out.
    const witnessed = there.length === 1 ? results : [];
    const tried = this.#resultsFor(wrong, earlier, model).filter((each) => !results.includes(each));
    const candidates = [...tried, ...results.filter((each) => !witnessed.includes(each))];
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
    const allowed = [...witnessed, ...trials.filter(({ isRight }) => isRight).map(({ output }) => output)];
    if (allowed.length === 0) return undefined;
    return {
      wrong,
      earlier,
      allowed,
      isComplete: isExhaustive && trials.length === candidates.length && trials.every(({ isOpen }) => !isOpen),
    };
  }

  /**
   * Tells whether the model may have kept a pending call waiting during a span of time. If the lock is free and two clerks wait
   * for it, either could be waiting for the other. So all calls on its key that have waited that long must be blocked, each at
   * some moment of the span, without any of them having taken effect.
   */
  letsWait(
    calls: readonly Call[],
    call: Call,
    others: readonly Call[],
    span: Pick<Call, 'callAt' | 'returnAt'>,
  ): boolean {
    const isOnKey = ({ input }: Call) => this.#keyOf(input) === this.#keyOf(call.input);
    const waiting = [call, ...others.filter(isOnKey)];
    if (!waiting.every(({ input }) => this.#declared.mayWait?.includes(input.method))) return false;
    const inputs = new Set(waiting.map(({ input }) => input));
    const step: JsonModel['step'] = (before, input, ...rest) => {
      if (!inputs.has(input)) return this.#exact.step(before, input, ...rest);
      const blocking = membersOf(before).filter((state) => this.#code.outcomes(state, input).length === 0);
      return blocking.length > 0 ? accept(before) : reject();
    };
    const history = calls.filter(isOnKey).map((each) => (inputs.has(each.input) ? { ...each, ...span } : each));
    return this.#search({ ...this.#exact, step }, history).outcome !== 'illegal';
  }

  /** Searches as if the last result of each key were wrong, which costs more than to find the order of right results. */
  rehearse(calls: readonly Call[]): void {
    const isChecked = ({ input, output }: Call) =>
      output !== undefined && this.#code.outcomes(this.#exact.init(), input).some(({ result }) => result !== undefined);
    const last = uniqueBy(calls.filter(isChecked).reverse(), ({ input }) => this.#keyOf(input));
    const model = this.#declared.onlyAppends ? this.#merging : this.#exact;
    for (const read of last) {
      const others = calls.filter((call) => call !== read && this.#keyOf(call.input) === this.#keyOf(read.input));
      this.#search(model, [...others, { ...read, output: '{"is":"no result"}' }], NEAR_SHARE);
    }
  }

  #search(model: JsonModel, calls: readonly Call[], share = 1): ReturnType<typeof searchOrder> {
    this.#furtherSteps = 0;
    const gaveUp = { outcome: 'unknown', order: undefined, steps: 0 } as const;
    const found = unlessTooMany(() => searchOrder(model, calls, Math.ceil(this.#maxSteps * share))) ?? gaveUp;
    this.mostSteps = Math.max(this.mostSteps, found.steps + this.#furtherSteps);
    return found;
  }

  /** The results that the model gives for an operation, in any order that a search tries. */
  #resultsFor(wrong: Call, earlier: readonly Call[], model: JsonModel): string[] {
    const results = new Set<string | undefined>();
    const step: JsonModel['step'] = (before, input, ...rest) => {
      if (input === wrong.input) for (const { result } of this.#outcomesOf(before, input)) results.add(result);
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
      states.set(key, setOf(this.#outcomesOf(states.get(key) ?? this.#exact.init(), input).map(({ state }) => state)));
    }
    for (const { input } of calls) {
      const args: unknown[] = JSON.parse(input.args);
      const named = [initial, ...args].filter((each) => isSequence(each) && typeof each === typeof initial);
      for (const state of named) this.#code.outcomes(JSON.stringify(state), input);
      this.#code.outcomes(known(states.get(this.#keyOf(input)), 'last state'), input);
    }
  }

  #explains(calls: readonly Call[], order: readonly number[]): boolean {
    this.#furtherSteps = 0;
    return unlessTooMany(() => validateLinearization(this.#exact, calls, order) === undefined) ?? false;
  }

  #stateAfter(calls: readonly Call[]): string {
    const after = (states: string, { input, output }: Call) =>
      setOf(this.#outcomesOf(states, input).flatMap(({ state, result }) => (fits(result, output) ? state : [])));
    return calls.reduce(after, this.#exact.init());
  }

  /** @throws TooManyStates, since each unchecked choice doubles a set. */
  #outcomesOf(states: string, input: Input): Outcome[] {
    const members = membersOf(states);
    this.#furtherSteps += members.length - 1;
    if (this.#furtherSteps > this.#maxSteps) {
      this.mostSteps = Math.max(this.mostSteps, this.#furtherSteps);
      throw new TooManyStates();
    }
    return members.flatMap((state) => {
      countModelStep();
      return this.#code.outcomes(state, input);
    });
  }

  #keyOf(input: Input): unknown {
    return this.#exact.partitionKey?.(input);
  }
}

function unlessTooMany<Result>(check: () => Result): Result | undefined {
  try {
    return check();
  } catch (error) {
    if (error instanceof TooManyStates) return undefined;
    throw error;
  }
}

/** Without one of the two, any result will do. */
function fits(result: string | undefined, output: string | undefined): boolean {
  if (result === undefined || output === undefined || result === output) return true;
  // Only the order of an object's keys is free.
  return (
    result.length === output.length && isDeepStrictEqual(parseExactly(result, BigInt), parseExactly(output, BigInt))
  );
}

function hasConcurrency(calls: readonly Call[]): boolean {
  const byCall = calls.toSorted((a, b) => a.callAt - b.callAt);
  return byCall.slice(1).some(({ callAt }, place) => callAt < (byCall[place]?.returnAt ?? Number.POSITIVE_INFINITY));
}
