import { known } from '../../../../base/assert.ts';
import { TABLE_EXPORT } from '../../wasm/hooks/hooks.ts';
import { mapSections, Reader, SECTION, Writer } from '../../wasm/wasm-format.ts';
import { LIBRARY } from '../../wasm/web-assembly.ts';
import { next } from '../instrument/function-code.ts';
import { nameInModule } from '../instrument/listing.ts';
import type { ModuleFunctions } from '../instrument/module-functions.ts';
import { firstPcOf } from '../layouts/code-map.ts';
import { skim } from '../rewrite/skim.ts';
import { extend, numberAt, OP, writeConstant } from '../rewrite/wasm-instructions.ts';

/** Our packages in the student's module that import none of the student's. */
const OURS = ['labsnode', 'labscanary', 'labsfiles', 'labsnet', 'labssockets', 'labrpc', 'labgob'];

/** The place of Go's first function in the table. The others follow in their order. */
const FIRST_SLOT = firstPcOf(0) / 2 ** 16;
/** The size of the table is a multiple of this, so that few edits change it. */
const SLOTS_STEP = 1_024;

const KIND = { function: 0, table: 1, memory: 2, global: 3 } as const;
const FUNCTION_REFERENCE = 0x70;
/** A gate of an instrumented module has no name, and these parameters. */
const GATE_PARAMETERS = 2;

export interface Rewrites {
  library(module: Uint8Array): Uint8Array;
  rest(module: Uint8Array): Uint8Array;
}

/** The bit in the last byte of a number that makes it negative. */
const SIGN = 0x40;
/** Of a constant that may be an address, with its opcode. */
const CONSTANT_BYTES_MAX = 6;
/** The opcodes from `i64.mul` to `i64.rotr`. V8 does much better if their operand is a constant, and it is never an address. */
const [FIRST_ARITHMETIC, LAST_ARITHMETIC] = [0x7e, 0x8a];

/**
 * Splits a module of Go in two, which together compute what it did. The library has the functions before the first one of
 * the student, and the memory, the table and the global variables. Most edits leave it byte for byte the same, so it is
 * rewritten once, and a worker keeps V8's optimised code for it. The rest has the data, and carries the library in a
 * custom section. Calls between the two go through the table.
 *
 * @param functions of the module as it was linked.
 * @param prefix the beginning of the student's import paths.
 */
export function splitModule(file: Uint8Array, functions: ModuleFunctions, prefix: string, rewrites: Rewrites): Buffer {
  const halves = new Halves(file, functions, libraryFunctions(functions, prefix));
  const library = rewrites.library(halves.library());
  return halves.join(library, rewrites.rest(halves.rest()));
}

/** The linker orders functions by their packages, and these by their imports. Every file of the student imports `labsnode`. */
function libraryFunctions({ callees, imported }: ModuleFunctions, prefix: string): number {
  const [own, ours] = [nameInModule(`${prefix}/`), OURS.map((name) => nameInModule(`${prefix}/${name}.`))];
  const isOurs = (name: string) => ours.some((each) => name.startsWith(each));
  // A module may be called `sync`, and then seems to have the functions of `sync/atomic`.
  const first = callees.findIndex(({ name }) => isOurs(name));
  const isOwn = (name: string) => name.startsWith('main.') || (name.startsWith(own) && !isOurs(name));
  const end = callees.findIndex(({ name }, number) => number > first && isOwn(name));
  return (end < 0 ? callees.length : end) - imported;
}

class Halves {
  readonly #file: Uint8Array;
  readonly #functions: ModuleFunctions;
  /** Number of the library's functions. Numbers of functions are without the imports here. */
  readonly #count: number;
  readonly #table: AddressTable;
  readonly #sections = new Map<number, Uint8Array>();
  readonly #types: number[];
  readonly #bodies: Uint8Array[];
  /** Type and mutability of each global variable. */
  readonly #globals: Uint8Array[];

  constructor(file: Uint8Array, functions: ModuleFunctions, count: number) {
    this.#file = file;
    this.#functions = functions;
    this.#count = count;
    this.#table = new AddressTable(count);
    mapSections(file, (id, content) => void this.#sections.set(id, content));
    this.#types = this.#list(SECTION.function, (reader) => reader.number());
    this.#bodies = this.#list(SECTION.code, (reader) => reader.take(reader.number()));
    // Each begins as the constant 0.
    this.#globals = this.#list(SECTION.global, (reader) => reader.take(5).subarray(0, 2));
  }

  /** Behind its own functions, the library has a jump for each function outside that it calls. */
  library(): Buffer {
    const { imported } = this.#functions;
    const [count, table] = [this.#count, this.#table];
    const outside = new Map<number, number>();
    const calleeOf = (callee: number) => {
      if (callee < imported + count) return callee;
      if (!outside.has(callee - imported)) outside.set(callee - imported, imported + count + outside.size);
      return known(outside.get(callee - imported), 'jump out of the library');
    };
    const code = new Writer(this.#file.length);
    for (const body of this.#bodies.slice(0, count))
      code.sized(() => writeLibraryFunction(body, table, calleeOf, code));
    for (const number of outside.keys()) this.#jump(code, number, (slot) => table.write(code, OP.i32Const, slot));
    const types = [...this.#types.slice(0, count), ...[...outside.keys()].map((number) => this.#types[number]!)];
    const slots = Math.ceil((FIRST_SLOT + this.#bodies.length) / SLOTS_STEP) * SLOTS_STEP;
    return this.#with({
      [SECTION.custom]: undefined,
      [SECTION.function]: (out) => [types.length, ...types].forEach((number) => void out.number(number)),
      [SECTION.table]: (out) => [1, FUNCTION_REFERENCE, 0, slots].forEach((number) => void out.number(number)),
      [SECTION.export]: (out) => this.#exports(out),
      [SECTION.element]: (out) => this.#elements(out, 0, count),
      [SECTION.code]: (out) => {
        out.number(types.length);
        out.copy(code.bytes);
      },
      [SECTION.data]: undefined,
    });
  }

  /** All functions keep their numbers. In the place of each one of the library, the rest has a jump. Follows {@link library}. */
  rest(): Buffer {
    return this.#with({
      [SECTION.table]: undefined,
      [SECTION.memory]: undefined,
      [SECTION.global]: undefined,
      [SECTION.export]: undefined,
      [SECTION.element]: (out) => this.#elements(out, this.#count, this.#bodies.length),
      [SECTION.code]: (out) => {
        out.number(this.#bodies.length);
        for (const [number, body] of this.#bodies.entries()) {
          if (number >= this.#count) out.sized(() => out.copy(body));
          else this.#jump(out, number, (slot) => writeConstant(out, slot));
        }
      },
      [SECTION.data]: (out, content) => {
        const { at, bytes } = this.#table.memory;
        extend(out, content, 1);
        writeOffset(out, at);
        out.sized(() => out.copy(bytes));
      },
    });
  }

  /** The rest gets its other imports only now: the rewrite takes every import for a function. */
  join(library: Uint8Array, rest: Uint8Array): Buffer {
    const imports: [string, ...number[]][] = [
      [TABLE_EXPORT, KIND.table, FUNCTION_REFERENCE, 0, 0],
      ['mem', KIND.memory, 0, 0],
      ...this.#globals.map((type, index): [string, ...number[]] => [`global${index}`, KIND.global, ...type]),
    ];
    return mapSections(rest, (id, content, addBefore) => {
      if (id !== SECTION.import) return content;
      const [carried, out] = [new Writer(), new Writer()];
      carried.text(LIBRARY);
      addBefore(SECTION.custom, Buffer.concat([carried.bytes, library]));
      extend(out, content, imports.length);
      for (const [name, ...description] of imports) {
        out.text(LIBRARY);
        out.text(name);
        out.copy(Uint8Array.from(description));
      }
      return out.bytes;
    });
  }

  /** The module with other sections. Those that are undefined are left out. */
  #with(changes: Readonly<Record<number, ((out: Writer, content: Uint8Array) => void) | undefined>>): Buffer {
    return mapSections(this.#file, (id, content) => {
      if (!(id in changes)) return content;
      const [write, out] = [changes[id], new Writer()];
      write?.(out, content);
      return write && out.bytes;
    });
  }

  #list<Item>(id: number, read: (reader: Reader) => Item): Item[] {
    const reader = new Reader(known(this.#sections.get(id), 'section of a Go module'), 0);
    return Array.from({ length: reader.number() }, () => read(reader));
  }

  /** The host calls no function that a student exports. */
  #exports(out: Writer): void {
    const end = this.#functions.imported + this.#count;
    const exported = this.#list(SECTION.export, (reader) => [reader.text(), reader.byte(), reader.number()] as const);
    const all = [
      ...exported.filter(([, kind, index]) => kind === KIND.memory || (kind === KIND.function && index < end)),
      [TABLE_EXPORT, KIND.table, 0] as const,
      ...this.#globals.map((_, index) => [`global${index}`, KIND.global, index] as const),
    ];
    out.number(all.length);
    for (const [name, kind, index] of all) {
      out.text(name);
      out.instruction(kind, index);
    }
  }

  #elements(out: Writer, from: number, to: number): void {
    out.number(1);
    writeOffset(out, FIRST_SLOT + from);
    out.number(to - from);
    for (let number = from; number < to; number++) out.number(this.#functions.imported + number);
  }

  /** Writes a function that hands its arguments to one in the other half. */
  #jump(out: Writer, number: number, pushSlot: (slot: number) => void): void {
    const { callees, imported } = this.#functions;
    out.sized(() => {
      // No local variables.
      out.byte(0);
      const parameters = callees[imported + number]?.parameters ?? GATE_PARAMETERS;
      for (let index = 0; index < parameters; index++) out.instruction(OP.localGet, index);
      pushSlot(FIRST_SLOT + number);
      out.instruction(OP.callIndirect, this.#types[number]!);
      out.byte(0);
      out.byte(OP.end);
    });
  }
}

/** Writes the head of a segment of the first table or memory. */
function writeOffset(out: Writer, offset: number): void {
  out.byte(0);
  writeConstant(out, offset);
  out.byte(OP.end);
}

/**
 * Writes a function of the library without the numbers that an edit changes.
 *
 * @param calleeOf gives the number in the library of a function that is called.
 */
function writeLibraryFunction(
  body: Uint8Array,
  table: AddressTable,
  calleeOf: (number: number) => number,
  out: Writer,
): void {
  const reader = new Reader(body, 0);
  for (let numbers = 2 * reader.number(); numbers > 0; numbers--) reader.number();
  table.beginFunction();
  let copied = 0;
  for (let at = skim(body, reader.at), end = 0; at < body.length; at = skim(body, end)) {
    const op = body[at]!;
    end = next(body, at);
    if (op === OP.call) {
      const number = numberAt(body, at + 1);
      const callee = calleeOf(number);
      if (callee === number) continue;
      out.copy(body, copied, at);
      out.instruction(OP.call, callee);
      copied = end;
    } else if (op === OP.i64Const || op === OP.i32Const) {
      if (end - at > CONSTANT_BYTES_MAX || body[end - 1]! >= SIGN) continue;
      const value = numberAt(body, at + 1);
      if (!table.mayBeAddress(value) || (body[end]! >= FIRST_ARITHMETIC && body[end]! <= LAST_ARITHMETIC)) continue;
      out.copy(body, copied, at);
      table.write(out, op, value);
      copied = end;
    }
  }
  out.copy(body, copied);
}

/** The host writes the program's arguments below this address. */
const ARGUMENTS_END = 12_288;
/** Go's linker reserves so many bytes of the memory for each function, before the data, and never uses them. */
const FUNCTION_BYTES = 16;
/** Few programs have data beyond this address. */
const DATA_END = 2 ** 23;
/** Few programs have more functions. */
const FUNCTIONS_MAX = 2 ** 13;

const [LOAD_32, LOAD_32_AS_64, ALIGNED] = [0x28, 0x35, 2];

/**
 * The numbers that an edit changes in the code of the library: addresses of data, and of functions outside of it. The
 * library loads them from the unused memory before Go's data, where the table grows downwards.
 */
class AddressTable {
  readonly #end: number;
  readonly #firstOuterPc: number;
  readonly #values: number[] = [];
  /** Value → its address. Two variables may have one address in this build and two in the next, so functions share none. */
  readonly #ofFunction = new Map<number, number>();

  /** @param functions the number of the library's functions. */
  constructor(functions: number) {
    this.#end = FUNCTION_BYTES * functions;
    this.#firstOuterPc = firstPcOf(functions);
  }

  /** The address of the table, and its bytes. */
  get memory(): { at: number; bytes: Uint8Array } {
    const bytes = Buffer.alloc(4 * this.#values.length);
    for (const [index, value] of this.#values.entries()) bytes.writeUInt32LE(value, bytes.length - 4 * (index + 1));
    return { at: this.#end - bytes.length, bytes };
  }

  get #hasRoom(): boolean {
    return this.#end - 4 * this.#values.length > ARGUMENTS_END;
  }

  /** A wrong guess changes no value. It costs a load, or makes the library differ after an edit. */
  mayBeAddress(value: number): boolean {
    if (value < DATA_END) return value >= this.#end;
    return value % 2 ** 16 === 0 && value >= this.#firstOuterPc && value < firstPcOf(FUNCTIONS_MAX);
  }

  beginFunction(): void {
    this.#ofFunction.clear();
  }

  /** Writes what takes the place of a constant: a load if the table has room, or else the constant. */
  write(out: Writer, op: number, value: number): void {
    let address = this.#ofFunction.get(value);
    if (address === undefined && this.#hasRoom) {
      address = this.#end - 4 * this.#values.push(value);
      this.#ofFunction.set(value, address);
    }
    if (address === undefined) writeConstant(out, value, op);
    else {
      out.instruction(OP.i32Const, 0);
      out.instruction(op === OP.i64Const ? LOAD_32_AS_64 : LOAD_32, ALIGNED);
      out.number(address);
    }
  }
}
