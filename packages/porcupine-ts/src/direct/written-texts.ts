const NOBODY: readonly number[] = [];

/** Most texts are written once, and an array for each of them would take more memory than the Map. */
type Writes = number | number[];

function listOf(writes: Writes | undefined): readonly number[] {
  return typeof writes === 'number' ? [writes] : (writes ?? NOBODY);
}

/** The writes of a history, to be found again in what gets returned. */
export class WrittenTexts {
  /** True when a text was written more than once, so that a value does not say which write it shows. */
  isAmbiguous = false;
  readonly #puts = new Map<string, Writes>();
  readonly #appends = new Map<string, Writes>();
  readonly #terminator: string | undefined;

  /** @param terminator ends every written text and occurs nowhere else in one; undefined when every value is one text */
  constructor(terminator: string | undefined) {
    this.#terminator = terminator;
  }

  add(kind: 'put' | 'append', text: string, write: number): void {
    const same = kind === 'put' ? this.#puts : this.#appends;
    const other = kind === 'put' ? this.#appends : this.#puts;
    const writes = same.get(text);
    if (writes === undefined) same.set(text, write);
    else if (typeof writes === 'number') same.set(text, [writes, write]);
    else writes.push(write);
    if (writes !== undefined || other.has(text)) this.isAmbiguous = true;
  }

  /** The puts of the text that `value` shows at `from`, as they were added. */
  putsAt(value: string, from: number): readonly number[] {
    return listOf(this.#puts.get(this.#textAt(value, from)));
  }

  /** The appends of the text that `value` shows at `from`, as they were added. */
  appendsAt(value: string, from: number): readonly number[] {
    return listOf(this.#appends.get(this.#textAt(value, from)));
  }

  writesAt(value: string, from: number): readonly number[] {
    return [...this.appendsAt(value, from), ...this.putsAt(value, from)];
  }

  /** Tells whether `text` is a part of a written text, which is the mark of a torn value. */
  isFragment(text: string): boolean {
    if (text === '') return false;
    return [...this.#puts.keys(), ...this.#appends.keys()].some(
      (written) => written !== text && written.includes(text),
    );
  }

  /** The rest of the value when no terminator follows. Nobody wrote that rest, since every text has one. */
  #textAt(value: string, from: number): string {
    const end = this.#terminator === undefined ? 0 : value.indexOf(this.#terminator, from) + 1;
    return end === 0 ? value.slice(from) : value.slice(from, end);
  }
}
