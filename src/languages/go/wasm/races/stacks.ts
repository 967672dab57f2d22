import { CODE, type CodeMap, functionAt } from '../../release/layouts/code-map.ts';

/** Frames that a search looks at. */
const DEPTH_MAX = 48;

/** Finds the student's frames in the stack of a goroutine. A frame lies below the address to which its function returns. */
export class Stacks {
  /** The address in the library that the last search has passed last: in the function that the student's code has called. */
  callee = 0;
  /** By {@link functionAt}. */
  readonly #codes: Uint8Array;
  readonly #frames: Int32Array;

  constructor({ codes, frames }: CodeMap) {
    this.#codes = Uint8Array.from(codes);
    this.#frames = Int32Array.from(frames);
  }

  codeAt(pc: number): number {
    const number = functionAt(pc);
    return number >= 0 && number < this.#codes.length ? this.#codes[number]! : CODE.other;
  }

  /** Bytes of the frame of the function that contains an address. */
  frameAt(pc: number): number {
    return this.#frames[functionAt(pc)] ?? 0;
  }

  /**
   * The place of the next return address that leads into the student's code; 0: there is none.
   *
   * @param from the place of a return address.
   * @param end the end of the stack.
   */
  nextOwn(words: Uint32Array, from: number, end: number): number {
    const codes = this.#codes;
    let callee = 0;
    let at = from;
    for (let depth = 0; at < end && depth < DEPTH_MAX; depth++) {
      const pc = words[at >>> 2]!;
      const number = functionAt(pc);
      if (number < 0 || number >= codes.length) break;
      if (codes[number] === CODE.own) {
        this.callee = callee;
        return at;
      }
      callee = pc;
      at += 8 + this.#frames[number]!;
    }
    this.callee = 0;
    return 0;
  }

  /** The return addresses in the student's code, innermost first. */
  ownFrames(words: Uint32Array, from: number, end: number, count: number): number[] {
    const frames: number[] = [];
    for (let at = this.nextOwn(words, from, end); at !== 0 && frames.length < count;) {
      const pc = words[at >>> 2]!;
      frames.push(pc);
      at = this.nextOwn(words, at + 8 + this.frameAt(pc), end);
    }
    return frames;
  }
}
