import { firstPcOf } from '../../../harness/nodes/go/hooks/code-map.ts';
import type { Writer } from '../../../harness/nodes/go/wasm-format.ts';
import { OP, writeConstant } from '../rewrite/wasm-instructions.ts';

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
export class AddressTable {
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
