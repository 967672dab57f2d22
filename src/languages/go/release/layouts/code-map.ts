import { WAYS, type Way } from '../../../../harness/nodes/data-race.ts';
import { mapSections, Reader, SECTION } from '../../wasm/wasm-format.ts';

/** The name of the custom section in which an instrumented module has its {@link CodeMap}. */
export const MAP_SECTION = 'labs.map';

/** An address in Go's code has the number of its function, from this one on, above its 16 lowest bits. */
const FIRST_FUNCTION = 0x1000;

/** The kinds of functions. */
export const CODE = {
  /** The harness and most of Go's library. */
  other: 0,
  /** A function of the library that uses memory for its caller, such as `sort.Ints`. */
  library: 1,
  /** The student's. */
  own: 2,
} as const;
export type Code = (typeof CODE)[keyof typeof CODE];

/** A place in the code that has a hook. */
export interface Site {
  /** Its address in Go's code. Such an address stands for all instructions between two calls. */
  pc: number;
  /** `module/package/file.go:line` in the student's code; empty elsewhere. */
  place: string;
  /** Of a load or a store: the number that it adds to the base address, and its bytes. */
  access?: { offset: number; size: number; isWrite: boolean };
  /** Of a line's hook. `first`: its function begins with the line. `branch`: the code goes one of two ways next. */
  line?: 'first' | 'later' | 'branch' | 'panic';
  /** Of a call that writes: the number of the words of its arguments through which it may write. */
  words?: number;
  /** Of a call that writes: does it remove keys of a map? */
  removes?: boolean;
}

/** The facts about an instrumented module that the listeners of its hooks need. */
export interface CodeMap {
  sites: readonly Site[];
  /** By {@link functionAt}. */
  codes: readonly Code[];
  /** Bytes of each function's frame, without the return address. */
  frames: readonly number[];
  /** For each function, its position in {@link WAYS}. */
  ways: readonly number[];
  /**
   * Place → the variable that the line writes to, the lock that it takes and the function that it declares, as far as its text tells.
   * `held`: the line as `Hold.at` if a goroutine can be held before it, and empty where a function begins.
   */
  names: Readonly<Record<'written' | 'locked' | 'declared' | 'held', Readonly<Record<string, string>>>>;
  /** Does the compiler's listing fit any function of the student? */
  hasLines: boolean;
}

/** The number of the function that an address of Go's code is in. Imports do not count. */
export function functionAt(pc: number): number {
  return (pc >>> 16) - FIRST_FUNCTION;
}

/** The way in which a line uses memory, if it calls the function with this address. */
export function wayAt({ ways }: CodeMap, pc: number): Way {
  return WAYS[ways[functionAt(pc)] ?? 0] ?? 'itself';
}

export function firstPcOf(functionNumber: number): number {
  return (FIRST_FUNCTION + functionNumber) * 2 ** 16;
}

/** Returns undefined for a module that is not instrumented. */
export function readCodeMap(file: Uint8Array): CodeMap | undefined {
  let map: CodeMap | undefined;
  mapSections(file, (id, content) => {
    const reader = new Reader(content, 0);
    if (id === SECTION.custom && reader.text() === MAP_SECTION)
      map = JSON.parse(Buffer.from(content.subarray(reader.at)).toString());
    return undefined;
  });
  return map;
}
