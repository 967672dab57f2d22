import type { Change } from '../../../harness/nodes/variables/changes.ts';

/** The last writes to a variable. Each is a position among the writes of the step; −1: there is none. */
interface Written {
  whole: number;
  /** To any part of it. */
  inside: number;
  /** One that has removed an item. The end of a list takes all later elements with it. */
  removal: number;
  parts: Map<string, Written>;
}

/** Finds the statements behind the changes of a whole step, from the changes that each of its statements has made. */
export class StepWriters {
  readonly #sites: number[] = [];
  readonly #root = unwritten();

  add([path, value]: Change, site: number): void {
    const position = this.#sites.push(site) - 1;
    let written = this.#root;
    for (const [depth, segment] of path.entries()) {
      written.inside = position;
      if (value === null && depth === path.length - 1) written.removal = position;
      const part = written.parts.get(segment) ?? unwritten();
      written.parts.set(segment, part);
      written = part;
    }
    written.whole = position;
  }

  /** The site of the last write that has touched the variable; −1: unknown. */
  of([path, value]: Change): number {
    let last = -1;
    let written = this.#root;
    for (const segment of path) {
      const part = written.parts.get(segment);
      if (part === undefined) return this.#sites[value === null ? Math.max(last, written.removal) : last] ?? -1;
      last = Math.max(last, part.whole);
      written = part;
    }
    return this.#sites[Math.max(last, written.inside)] ?? -1;
  }
}

function unwritten(): Written {
  return { whole: -1, inside: -1, removal: -1, parts: new Map() };
}
