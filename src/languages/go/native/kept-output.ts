import type { Print } from '../wasm/machine/test-reports.ts';

/** `long` is for `labs go test`, which prints all output. */
const CHARS_MAX = { short: 16e6, long: 256e6 } as const;
/** The characters that a piece counts for, beside its text. */
const PIECE_CHARS = 100;
/** The first pieces tell that the test has begun. */
const FIRST_CHARS = 100_000;

/** Holds the output of a run until that run is known to be the one that counts. Of a flood it keeps the beginning and the end. */
export class KeptOutput {
  readonly #pageChars: number;
  readonly #first: Print[] = [];
  #older: Print[] = [];
  #newer: Print[] = [];
  #chars = 0;
  #pages = 0;

  constructor(size: keyof typeof CHARS_MAX) {
    this.#pageChars = CHARS_MAX[size] / 2;
  }

  get prints(): Print[] {
    const [next] = this.#older;
    const gap =
      next && this.#pages > 1 ? [{ ...next, text: '\nlabs: output is left out here\n', isFramework: false }] : [];
    return [...this.#first, ...gap, ...this.#older, ...this.#newer];
  }

  add(print: Print): void {
    if (this.#chars > this.#pageChars) {
      this.#older = this.#newer;
      this.#newer = [];
      this.#chars = FIRST_CHARS;
      this.#pages++;
    }
    const page = this.#chars < FIRST_CHARS ? this.#first : this.#newer;
    const last = page.at(-1);
    const goesOn =
      last?.atMs === print.atMs && last.process === print.process && !last.isFramework && !print.isFramework;
    if (goesOn) last.text += print.text;
    else page.push(print);
    this.#chars += print.text.length + PIECE_CHARS;
  }
}
