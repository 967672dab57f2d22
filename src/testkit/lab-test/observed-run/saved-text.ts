import type { RecordedSave } from './run-record.ts';

/** A piece of this length from the middle of the earlier state is looked for in the new one. */
const PROBE_CHARS = 64;
/** The lengths and numbers in front of a log may get shorter by so much. */
const SHIFT_CHARS = 16;

/**
 * A saved state as its difference from the one before. Gob writes a log's length in front of the log, so two states with
 * the same entries have almost no common beginning.
 */
export function differenceOf(before: string, state: string): RecordedSave {
  const kept = commonStart(before, state);
  const [old, text] = [before.slice(kept), state.slice(kept)];
  const middle = old.length >> 1;
  const at =
    middle < 2 * PROBE_CHARS ? -1 : text.indexOf(old.slice(middle, middle + PROBE_CHARS), middle - SHIFT_CHARS);
  if (at < 0) return { kept, rest: text };
  const back = commonEnd(old.slice(0, middle), text.slice(0, at));
  const forth = commonStart(old.slice(middle), text.slice(at));
  return {
    kept,
    rest: text.slice(0, at - back) + text.slice(at + forth),
    copied: { at: at - back, from: kept + middle - back, length: back + forth },
  };
}

export function textAfter(before: string, { kept, rest, copied }: RecordedSave): string {
  if (copied === undefined) return before.slice(0, kept) + rest;
  const { at, from, length } = copied;
  return before.slice(0, kept) + rest.slice(0, at) + before.slice(from, from + length) + rest.slice(at);
}

export function sizeOf({ kept, rest, copied }: RecordedSave): number {
  return kept + rest.length + (copied?.length ?? 0);
}

function commonStart(a: string, b: string): number {
  return commonLength(a, b, (text, from, to) => text.slice(from, to));
}

function commonEnd(a: string, b: string): number {
  return commonLength(a, b, (text, from, to) => text.slice(text.length - to, text.length - from));
}

/** Halving compares long pieces, which is quick. */
function commonLength(a: string, b: string, pieceOf: (text: string, from: number, to: number) => string): number {
  let [same, differs] = [0, Math.min(a.length, b.length) + 1];
  while (differs - same > 1) {
    const middle = (same + differs) >> 1;
    if (pieceOf(a, same, middle) === pieceOf(b, same, middle)) same = middle;
    else differs = middle;
  }
  return same;
}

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
