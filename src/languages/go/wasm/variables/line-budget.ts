/**
 * The first lines of each step are free, and a run has so many further ones. A port's record of statements ends with its
 * budget, so only an endless loop may exhaust it. An original may poll for ten minutes in short steps, and loses only the
 * further lines of each.
 */
const LINES_MAX = {
  port: { first: 500_000, further: 20_000_000 },
  original: { first: 300, further: 1_000_000 },
} as const;

/** Limits the lines that are followed in a run. Following a loop that never pauses would take minutes. */
export class LineBudget {
  readonly #max: { first: number; further: number };
  #ofStep = 0;
  #further = 0;

  constructor(test: keyof typeof LINES_MAX) {
    this.#max = LINES_MAX[test];
  }

  get isExhausted(): boolean {
    return this.#further > this.#max.further;
  }

  /** Counts a line, and tells whether it is within the budget. */
  spend(): boolean {
    return ++this.#ofStep <= this.#max.first || ++this.#further <= this.#max.further;
  }

  nextStep(): void {
    this.#ofStep = 0;
  }
}
