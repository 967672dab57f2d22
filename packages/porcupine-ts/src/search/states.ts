import { ENTRY_BYTES, retainedBytes } from './retained-bytes.ts';

/** V8 hashes a longer string by its length alone, so a Map would compare it with every key of that length. */
const HASHED_LENGTH_MAX = 16_383;

/** The states that a search has reached, each with a number. States with the same key are one state. */
export class States<State> {
  /** The estimated size of all states and their keys. */
  sizeBytes = 0;
  readonly #keyOf: (state: State) => string | number;
  readonly #states: State[] = [];
  readonly #byKey = new Map<string | number, number>();
  /** A long key is cut into pieces, and is known by their numbers. */
  readonly #byPieces = new Map<string | number, number>();
  readonly #pieces = new Map<string, number>();
  readonly #counted = new Set<object>();

  constructor(keyOf: (state: State) => string | number) {
    this.#keyOf = keyOf;
  }

  numberOf(state: State): number {
    const key = this.#keyOf(state);
    const isLong = typeof key === 'string' && key.length > HASHED_LENGTH_MAX;
    const numbers = isLong ? this.#byPieces : this.#byKey;
    const shortKey = isLong ? this.#piecesOf(key) : key;
    const number = numbers.get(shortKey);
    if (number !== undefined) return number;
    numbers.set(shortKey, this.#states.length);
    this.sizeBytes += ENTRY_BYTES + retainedBytes(state, this.#counted);
    if (key !== state) this.sizeBytes += retainedBytes(key, this.#counted);
    return this.#states.push(state) - 1;
  }

  at(number: number): State {
    return this.#states[number]!;
  }

  #piecesOf(key: string): string {
    const numbers: number[] = [];
    for (let at = 0; at < key.length; at += HASHED_LENGTH_MAX) {
      const piece = key.slice(at, at + HASHED_LENGTH_MAX);
      const number = this.#pieces.get(piece) ?? this.#pieces.size;
      this.#pieces.set(piece, number);
      numbers.push(number);
    }
    return numbers.join();
  }
}
