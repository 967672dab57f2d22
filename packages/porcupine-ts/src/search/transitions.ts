import type { PartitionHistory } from '../history/partition.ts';
import { shown } from '../history/read-times.ts';
import { hasBuiltInStep } from '../models/built-in.ts';
import type { Model, Step, StepContext } from '../models/model.ts';
import { ENTRY_BYTES } from './retained-bytes.ts';
import { States } from './states.ts';
import { structuralKey } from './structural-key.ts';

/** A Map of V8 throws beyond this size, which the default budget allows. Further answers are not remembered. */
const ANSWERS_MAX = 2 ** 24;
/** The steps after which the given state's key is computed again. Doing so after all of them would double a search's time. */
const WATCHED = { first: 32, thenEvery: 256 } as const;

/** The effects of one partition's operations on a model's states. States have numbers, and every answer is remembered. */
export interface Transitions {
  readonly initial: number;
  /** Operations of one class do the same in every state. */
  readonly classOf: Int32Array;
  readonly classCount: number;
  /** 1 for an operation that changes no state wherever it is legal. */
  readonly isReadOnly: Uint8Array;
  /** The state after the operation; undefined when the operation is illegal, or the context says to stop. */
  next(state: number, operation: number): number | undefined;
  describeState(state: number): string;
  /** The model's reason why the operation is illegal in the state, if it gives one. */
  reason(state: number, operation: number): string | undefined;
  /** The estimated size of the remembered states and answers. */
  sizeBytes(): number;
}

/** @param merged whether states are one that no output of this partition tells apart, where the model knows */
export function transitionsOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
  { context, merged }: { readonly context: StepContext; readonly merged: boolean },
): Transitions {
  const seen = seenOperations(partition);
  const classes = new Map<string, number>();
  const classOf = new Int32Array(seen.length);
  const isReadOnly = new Uint8Array(seen.length);
  for (const [operation, { input, output }] of seen.entries()) {
    const key = `${structuralKey(input)}→${structuralKey(output)}`;
    const number = classes.get(key) ?? classes.size;
    if (number === classes.size) classes.set(key, number);
    classOf[operation] = number;
    isReadOnly[operation] = model.isReadOnly?.(input, output) === true ? 1 : 0;
  }
  const keyOf =
    (merged ? model.stateKeyAmong?.(seen.map(({ output }) => output)) : undefined) ?? model.stateKey ?? structuralKey;
  const states = new States<State>(keyOf);
  const known = new Map<number, number | undefined>();
  const classCount = classes.size;

  const isTrusted = hasBuiltInStep(model);
  let steps = 0;

  function changedState(operation: number): TypeError {
    return new TypeError(
      `${model.name}: step changed the state that it was given, for the input ${structuralKey(seen[operation]!.input)}; the checker uses each state again, so return a new one, as in accept([...state, item])`,
    );
  }

  function ask(state: number, operation: number): Step<State> {
    const { input, output } = seen[operation]!;
    const step = model.step(states.at(state), input, output, context);
    if (typeof step?.ok === 'boolean') return step;
    throw new TypeError(`${model.name}: step returned ${shown(step)}; expected accept(state) or reject(reason)`);
  }

  return {
    initial: states.numberOf(model.init()),
    classOf,
    classCount,
    isReadOnly,
    next(state, operation) {
      const key = state * classCount + classOf[operation]!;
      const before = known.get(key);
      if (before !== undefined || known.has(key)) return before;
      const step = ask(state, operation);
      if (context.shouldStop()) return undefined;
      const next = step.ok ? states.numberOf(step.state) : undefined;
      const given = states.at(state);
      if (typeof given === 'object' && !isTrusted) {
        const isWatched = steps++ < WATCHED.first || steps % WATCHED.thenEvery === 0;
        // If the same object comes back, its number is known already.
        const now = step.ok && step.state === given ? next : isWatched ? states.numberOf(given) : state;
        if (now !== state) throw changedState(operation);
      }
      if (known.size < ANSWERS_MAX) known.set(key, next);
      return next;
    },
    describeState: (state) => model.describeState?.(states.at(state)) ?? structuralKey(states.at(state)),
    reason(state, operation) {
      const step = ask(state, operation);
      return step.ok ? undefined : step.reason;
    },
    sizeBytes: () => states.sizeBytes + known.size * ENTRY_BYTES,
  };
}

/** The output of a pending operation is unknown, whatever the history says. */
function seenOperations<Input, Output>({
  members,
  operations,
  returnAt,
}: PartitionHistory<Input, Output>): { readonly input: Input; readonly output: Output | undefined }[] {
  return Array.from(members, (member, operation) => {
    const { input, output } = operations[member]!;
    return { input, output: returnAt[operation] === Number.POSITIVE_INFINITY ? undefined : output };
  });
}
