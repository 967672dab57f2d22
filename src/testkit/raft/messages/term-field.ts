import type { Contents } from './contents.ts';

/** Finds the term in one kind of message: it is the number that equals its sender's term most often. */
export class TermField {
  /** Each server counts once in each term, so that a long term proves no more than a short one. */
  readonly #lessons = new Set<string>();
  readonly #scores = new Map<string, number>();
  #best: string[] = [];

  learn({ numbers }: Contents, sender: number, term: number): void {
    const before = this.#lessons.size;
    if (term <= 0 || this.#lessons.add(`${sender} ${term}`).size === before) return;
    for (const [path, value] of numbers) if (value === term) this.#scores.set(path, (this.#scores.get(path) ?? 0) + 1);
    const most = Math.max(...this.#scores.values());
    const best = [...this.#scores.keys()].filter((path) => this.#scores.get(path) === most);
    this.#best = most * 2 > this.#lessons.size ? best : [];
  }

  /** Undefined while several fields fit equally well, unless they have the same value in this message. */
  read({ numbers }: Contents): number | undefined {
    const term = numbers.get(this.#best[0] ?? '');
    return this.#best.every((path) => numbers.get(path) === term) ? term : undefined;
  }
}
