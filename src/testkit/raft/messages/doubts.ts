/** The oldest doubts give way to new ones. Correct code leaves one for each refusal that cannot be read. */
const DOUBTS_MAX = 64;

interface Doubt {
  isYes(): boolean | undefined;
  ifYes(): void;
}

/** Checks that wait until it is known what a reply meant. */
export class Doubts {
  #open: Doubt[] = [];
  #revision = 0;

  /** Calls `ifYes` as soon as `isYes` returns true, which may be now. Undefined means that it should be asked again. */
  add(isYes: Doubt['isYes'], ifYes: Doubt['ifYes']): void {
    const answer = isYes();
    if (answer) ifYes();
    else if (answer === undefined && this.#open.push({ isYes, ifYes }) > DOUBTS_MAX) this.#open.shift();
  }

  /** @param revision a number that changes whenever replies may be read differently. */
  reconsider(revision: number): void {
    if (revision === this.#revision) return;
    this.#revision = revision;
    const open = this.#open;
    this.#open = [];
    for (const { isYes, ifYes } of open) this.add(isYes, ifYes);
  }
}
