import { type ClientId, HistoryError, type Operation } from './operation.ts';
import { shown } from './read-times.ts';

interface OpenCall<Input> {
  readonly clientId: ClientId;
  readonly input: Input;
  readonly callAt: number;
  readonly metadata: unknown;
}

/** Names one call that has not returned yet. */
export type CallHandle = number;

/** Records a history while it happens. Equal strings passed to `text` share one string. */
export class HistoryRecorder<Input, Output> {
  readonly #calls: OpenCall<Input>[] = [];
  readonly #outputs: (Output | undefined)[] = [];
  readonly #returnAt: number[] = [];
  readonly #returnMetadata = new Map<CallHandle, unknown>();
  readonly #texts = new Map<string, string>();

  /** @throws HistoryError when `at` is no finite number */
  call(clientId: ClientId, input: Input, at: number, metadata?: unknown): CallHandle {
    if (!Number.isFinite(at))
      throw new HistoryError(`call ${this.#calls.length}: its time is ${shown(at)}`, this.#calls.length);
    this.#outputs.push(undefined);
    this.#returnAt.push(Number.NaN);
    return this.#calls.push({ clientId, input, callAt: at, metadata }) - 1;
  }

  /** @throws HistoryError if the call was never made or has already returned, or if `at` is not finite or is before the call */
  return(call: CallHandle, output: Output | undefined, at: number, metadata?: unknown): void {
    const called = this.#calls[call];
    if (called === undefined) throw new HistoryError(`call ${call} was never made`, call);
    if (!Number.isNaN(this.#returnAt[call]!)) throw new HistoryError(`call ${call} returned before`, call);
    if (!Number.isFinite(at) || at < called.callAt)
      throw new HistoryError(`call ${call}, made at ${called.callAt}, returns at ${shown(at)}`, call);
    this.#outputs[call] = output;
    this.#returnAt[call] = at;
    if (metadata !== undefined) this.#returnMetadata.set(call, metadata);
  }

  /** The one shared copy of a string. */
  text(value: string): string {
    const known = this.#texts.get(value);
    if (known === undefined) this.#texts.set(value, value);
    return known ?? value;
  }

  /** The operations so far, frozen, in the order of their calls; what has not returned is pending. */
  operations(): readonly Operation<Input, Output>[] {
    // One literal for all: objects of one shape are several times faster to read.
    const operations = this.#calls.map(({ clientId, input, callAt, metadata }, call) => {
      const at = this.#returnAt[call]!;
      const returnAt = Number.isNaN(at) ? undefined : at;
      const shown = this.#returnMetadata.get(call) ?? metadata;
      return Object.freeze({ clientId, input, output: this.#outputs[call], callAt, returnAt, metadata: shown });
    });
    return Object.freeze(operations);
  }
}
