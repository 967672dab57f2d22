import type { Hook } from '../../wasm/hooks/hooks.ts';
import { Reader } from '../../wasm/wasm-format.ts';
import { CODE, type Code, firstPcOf, type Site } from '../layouts/code-map.ts';
import { CALL } from '../rewrite/go-function.ts';
import { skim } from '../rewrite/skim.ts';
import { has, numberAt, OP, skip } from '../rewrite/wasm-instructions.ts';
import { type ListedInstruction, type Listing, nameInModule } from './listing.ts';
import type { Callee } from './module-functions.ts';

/** A hook in a function. */
export interface Insertion {
  /** Position of the instruction before which it stands. */
  at: number;
  hook: Hook;
  /** Not negative. */
  operand: number;
  /** Is its value the 32-bit number on top of WebAssembly's stack? That stays there. Otherwise the value is 0. */
  hasValue: boolean;
}

/** Chooses hooks for a function. `addSite` returns the number of the site in the module's table. */
export type HookPlan = (code: FunctionCode, addSite: (site: Site) => number) => Insertion[];

/** Functions of the library whose loads and stores are their caller's. */
const LIBRARY = new RegExp(
  [
    /^(container_|hash_|sort\.|slices\.|maps\.|internal_reflectlite\.Swapper|encoding_gob\.enc\w+Slice$)/,
    /^(math_rand\.__rngSource_|math_rand_v2\.__(PCG|ChaCha8)_|bytes\.__Buffer_|strings\.__Builder_)/,
    // The compiler's function for `==` on a struct or an array.
    /^type[_.]\.eq\./,
    // The exported methods of objects with a state and no lock. The functions below them may write to buffers from a pool.
    /^(bufio|compress_\w+|crypto_\w*(md5|sha\d+)|encoding_(csv|xml)|math_big|text_tabwriter)\.__\w+_\.[A-Z]/,
    /^((bytes|strings)\.__Reader_|encoding_json\.__(De|En)coder_)\.[A-Z]/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
/** Of these only what the runtime does for them counts, such as reading a map. The rest of `reflect` has locks that nobody hears of. */
const REFLECTION =
  /^reflect\.(Value\.(?!call)|__MapIter_|copyVal|packEface|valueInterface|map|typedslicecopy|Copy$|Append)/;
/** These pass the lookup of `m[key]` on to another function, which then takes them for the reader of the map. */
const LOOKUP = /^runtime\.mapaccess(1|2_fat)/;

const LOWER_START = Buffer.of(OP.localGet, 1, OP.i32Const);
const LOWER_END = [OP.i32Sub, OP.localTee, 1, OP.globalSet, 0];

const UNLISTED: ReadonlyMap<number, ListedInstruction> = new Map();

/** The things that are the same for all functions of a module. */
export interface ModuleCode {
  /** The name of the student's module. */
  module: string;
  listing: Listing;
  callees: readonly Callee[];
  imported: number;
}

/** A function as Go's linker has written it, with the lines of its instructions. */
export class FunctionCode {
  readonly body: Uint8Array;
  /** Its number, without the imports. */
  readonly number: number;
  readonly name: string;
  readonly callees: readonly Callee[];
  readonly code: Code;
  /** Are its own loads and stores of interest? */
  readonly isWatched: boolean;
  /** Is it one of `src/languages/go/guest/canary`? These count as the student's, but have no places. */
  readonly isCanary: boolean;
  /** Is it ours, and watched all the same? The tests' counter must not see `DoOp` and `Snapshot` at once. */
  readonly standsIn: boolean;
  /** Position → instruction, for all but the uses of WebAssembly's variables. Empty if the listing does not have it. */
  readonly listed: ReadonlyMap<number, ListedInstruction>;
  /** Position of the first instruction. */
  readonly start: number;
  readonly #module: string;
  /** The 16 lowest bits of an address → its last instruction. */
  readonly #lasts: ListedInstruction[] = [];

  constructor(body: Uint8Array, number: number, { module, listing, callees, imported }: ModuleCode) {
    const reader = new Reader(body, 0);
    for (let numbers = 2 * reader.number(); numbers > 0; numbers--) reader.number();
    this.body = body;
    this.number = number;
    this.name = callees[imported + number]!.name;
    this.callees = callees;
    this.start = reader.at;
    this.#module = module;
    const candidates = listing(this.name);
    this.listed = candidates.length === 0 ? UNLISTED : this.#align(candidates);
    for (const instruction of this.listed.values()) this.#lasts[instruction.pc] = instruction;
    this.isCanary = candidates.length > 0 && this.name.startsWith(nameInModule(`${module}/labscanary.`));
    const isOwn = this.isCanary || candidates.some((list) => list.some(({ file }) => this.isOwnFile(file)));
    this.standsIn = this.isCanary || this.name.includes('.__labsCounter_.');
    this.isWatched = isOwn || this.standsIn || LIBRARY.test(this.name);
    const actsForCaller = this.isWatched || REFLECTION.test(this.name) || LOOKUP.test(this.name);
    this.code = isOwn ? CODE.own : actsForCaller ? CODE.library : CODE.other;
  }

  /** Positions of the direct calls. */
  get calls(): number[] {
    const { body } = this;
    const calls: number[] = [];
    for (let at = skim(body, this.start); at < body.length; at = skim(body, next(body, at)))
      if (body[at] === OP.call) calls.push(at);
    return calls;
  }

  /** Code of other files may be inlined into the student's functions. */
  isOwnFile(file: string): boolean {
    return file.startsWith(`${this.#module}/`) && !/\/labs_[^/]*$/.test(file);
  }

  /** The site of the instruction at a position. */
  siteAt(at: number): Site {
    const instruction = this.listed.get(at);
    if (instruction === undefined) return { pc: firstPcOf(this.number), place: '' };
    const { pc, file, line } = instruction;
    // Go's tables have the last instruction of an address, which is often the first of another inlined function.
    const distance = (last?: ListedInstruction) => (last?.file === file ? Math.abs(last.line - line) : Infinity);
    const nearer = distance(this.#lasts[pc - 1]) < distance(this.#lasts[pc]) ? pc - 1 : pc;
    return { pc: firstPcOf(this.number) + nearer, place: this.isOwnFile(file) ? `${file}:${line}` : '' };
  }

  /** Bytes of its frame: by so many it lowers the stack pointer first, if that is not for a call. */
  get frameBytes(): number {
    const { body } = this;
    const bytes = Buffer.from(body.buffer, body.byteOffset, body.length);
    for (let at = bytes.indexOf(LOWER_START, this.start); at >= 0; at = bytes.indexOf(LOWER_START, at + 1)) {
      if (!has(body, skip(body, at + 2), LOWER_END)) continue;
      const address = at + CALL.push.length;
      const isCall =
        has(body, at, CALL.push) &&
        body[address] === OP.i64Const &&
        Math.floor(numberAt(body, address + 1) / 2 ** 16) * 2 ** 16 === firstPcOf(this.number);
      if (!isCall) return numberAt(body, at + 3);
    }
    return 0;
  }

  /** The assembler writes one instruction for each of the listing, but for the uses of variables, and then an `end`. */
  #align(candidates: readonly (readonly ListedInstruction[])[]): Map<number, ListedInstruction> {
    const { body } = this;
    const positions: number[] = [];
    for (let at = this.start; at < body.length - 1; at = next(body, at))
      if (body[at]! < OP.localGet || body[at]! > OP.globalSet) positions.push(at);
    const fitting = candidates.find(({ length }) => length === positions.length) ?? [];
    return new Map(fitting.map((instruction, index) => [positions[index]!, instruction]));
  }
}

/** The position after an instruction, also after a table of jumps. */
export function next(body: Uint8Array, at: number): number {
  if (body[at] !== OP.brTable) return skip(body, at);
  const reader = new Reader(body, at + 1);
  for (let left = reader.number(); left >= 0; left--) reader.number();
  return reader.at;
}
