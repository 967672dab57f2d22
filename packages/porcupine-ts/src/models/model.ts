import type { Operation } from '../history/operation.ts';

/** The effect of one operation on one state. */
export type Step<State> =
  { readonly ok: true; readonly state: State } | { readonly ok: false; readonly reason?: string | undefined };

/** Passed to `step`, for models whose single step can take long. */
export interface StepContext {
  /** True once the budget is spent: return anything at once, the result is discarded. */
  shouldStop(): boolean;
}

/** A get returned the text (undefined: unknown), a put replaces the value by it, an append adds it at the end. */
export interface TextOperation {
  readonly op: 'get' | 'put' | 'append';
  readonly text: string | undefined;
}

/** `item` is a key that is equal for equal items. A dequeue has null for an empty queue, and undefined for an unknown output. */
export type QueueOperation =
  | { readonly op: 'enqueue'; readonly item: string | number }
  | { readonly op: 'dequeue'; readonly item: string | number | null | undefined };

/**
 * An operation on a value whose version is 0 at first and grows by one with every write.
 *
 * - `read` found that version, with that value.
 * - `write` found that version, and replaced its value.
 * - `tried` did what a write does if it found that version, and else nothing.
 * - `refused` found another version, and not 0.
 * - `impossible` fits nowhere.
 */
export interface VersionedOperation {
  readonly kind: 'read' | 'write' | 'tried' | 'refused' | 'impossible';
  readonly version: number;
  /** The value that was found, or was to be written. */
  readonly value: string;
}

/**
 * A sequential specification: what a single copy of the object would do, one operation at a time.
 *
 * All functions must be pure and deterministic; states are never mutated. `step` is asked about the same state and
 * operation at most a few times, since transitions are remembered.
 */
export interface Model<State, Input, Output> {
  readonly name: string;
  init(): State;
  /**
   * Tells whether the object in `state` could have answered `input` with `output`, and returns the next state. A
   * `reason` is shown to the user. `output: undefined` means that the output is unknown: accept, and return the state
   * after the operation.
   */
  step(state: State, input: Input, output: Output | undefined, context: StepContext): Step<State>;
  /** Says what makes no sense about an operation, as part of a sentence. A history with such an operation is refused. */
  problemWith?(input: Input, output: Output | undefined): string | undefined;
  /**
   * True for an operation that is called for its output: a read, a dequeue, a compare-and-swap. `assertLinearizable`
   * refuses one that has completed without an output. Default: the operations that are read-only. Without
   * `isReadOnly`, those for which `step` rejects a made-up output.
   */
  needsOutput?(input: Input): boolean;
  /** Operations with different keys do not influence each other, so each key is checked on its own. */
  partitionKey?(input: Input): string | number;
  /**
   * True only for operations that change no state wherever they are legal: a read, a failed compare-and-swap. One whose
   * output is unknown and that may have changed the state is not read-only.
   */
  isReadOnly?(input: Input, output: Output | undefined): boolean;
  /** States with the same key are the same state. Default: states of equal structure are the same. */
  stateKey?(state: State): string | number;
  /**
   * A sharper `stateKey` for a history with these outputs: states may also have the same key when no operation that
   * returned one of the outputs tells them apart, now or later.
   */
  stateKeyAmong?(outputs: readonly (Output | undefined)[]): (state: State) => string | number;
  /**
   * For an object that is one text, or behaves like one: what an operation does to the text. The text of a state is its
   * `stateKey`. Most histories of such an object are decided without a search.
   */
  asText?(input: Input, output: Output | undefined): TextOperation;
  /**
   * For a first-in, first-out queue that starts empty: what an operation does to it. Histories with distinct items are
   * decided without a search. Undefined leaves the partition to the search.
   */
  asQueue?(input: Input, output: Output | undefined): QueueOperation | undefined;
  /**
   * For an object that counts its changes: what an operation says about the version. All histories of such an object are
   * decided without a search. Undefined for an operation that fits anywhere.
   */
  asVersioned?(input: Input, output: Output | undefined): VersionedOperation | undefined;
  /**
   * True when `dependent` may be legal only because `candidate` happened. Shrinking keeps the one while it keeps the
   * other, so that a witness never shows a read of a value whose write was left out.
   */
  supports?(candidate: Operation<Input, Output>, dependent: Operation<Input, Output>): boolean;
  describeOperation?(input: Input, output: Output | undefined): string;
  describeState?(state: State): string;
  describeMetadata?(metadata: unknown): string;
}

export function accept<State>(state: State): Step<State> {
  return { ok: true, state };
}

export function reject(reason?: string): { readonly ok: false; readonly reason?: string | undefined } {
  return { ok: false, reason };
}
