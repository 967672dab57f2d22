import type { RecordedSave } from './run-record.ts';
import { textAfter } from './saved-text.ts';

/** So many states of a node stay in memory. All states of a long run would not fit. */
const CHECKPOINTS_MAX = 128;

/** The states that one node has saved, put together from their differences. */
export class SavedTexts {
  readonly saves: readonly (RecordedSave & { event: number })[];
  readonly #stride: number;
  /** The state before the first save, and after every `stride` more. */
  readonly #checkpoints = [''];
  /** Most readers go through the states in their order. */
  #last = { count: 0, text: '' };

  constructor(saves: SavedTexts['saves']) {
    this.saves = saves;
    this.#stride = 1 + Math.floor(saves.length / CHECKPOINTS_MAX);
  }

  /** The state after so many saves. */
  after(wanted: number): string {
    const checkpoint = Math.min(Math.floor(wanted / this.#stride), this.#checkpoints.length - 1);
    const nearest = { count: checkpoint * this.#stride, text: this.#checkpoints[checkpoint]! };
    let { count, text } = this.#last.count > nearest.count && this.#last.count <= wanted ? this.#last : nearest;
    while (count < wanted) {
      text = textAfter(text, this.saves[count++]!);
      if (count === this.#checkpoints.length * this.#stride) this.#checkpoints.push(text);
    }
    this.#last = { count, text };
    return text;
  }
}
