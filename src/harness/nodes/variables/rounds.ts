/** The readings within one step: those after the writes of one statement, and all together. Later writes are read at its end. */
const READINGS_MAX = { ofSite: 12, ofStep: 64 } as const;

/**
 * Decides when to read a service's variables within a step. A step may apply several entries, and one of them may overwrite
 * what another has stored. However a service gets its entries, it runs some statement again for the next one.
 */
export class Rounds {
  /** By site: the last step in which it has run, and the readings that its writes have had in that step. */
  readonly #ranIn: Int32Array;
  readonly #readings: Uint8Array;
  #step = 1;
  #readingsOfStep = 0;
  /** The site of the last write; −1 if that has been read. */
  #writer = -1;

  constructor(sites: number) {
    this.#ranIn = new Int32Array(sites);
    this.#readings = new Uint8Array(sites);
  }

  onWrite(site: number): void {
    if (site >= 0 && this.#readings[site]! < READINGS_MAX.ofSite) this.#writer = site;
  }

  /** Notes that a statement is about to run. @returns true if the variables are to be read first. */
  onStatement(site: number): boolean {
    if (this.#ranIn[site] !== this.#step) {
      this.#ranIn[site] = this.#step;
      this.#readings[site] = 0;
      return false;
    }
    if (this.#writer < 0 || this.#writer === site || this.#readingsOfStep === READINGS_MAX.ofStep) return false;
    this.#readings[this.#writer]!++;
    this.#readingsOfStep++;
    this.#writer = -1;
    return true;
  }

  endStep(): void {
    this.#step++;
    this.#readingsOfStep = 0;
    this.#writer = -1;
  }
}
