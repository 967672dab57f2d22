/** The memory of a running program, as it is now. */
export interface GoMemory {
  readonly bytes: Buffer;
  readonly view: DataView;
  readonly words: Uint32Array;
}

export const KIND = {
  bool: 1,
  int64: 6,
  uint8: 8,
  uintptr: 12,
  float32: 13,
  float64: 14,
  complex64: 15,
  complex128: 16,
  array: 17,
  chan: 18,
  func: 19,
  interface: 20,
  map: 21,
  pointer: 22,
  slice: 23,
  string: 24,
  struct: 25,
  unsafePointer: 26,
} as const;

export interface GoType {
  address: number;
  /** As Go prints it: `raft.Raft`, `[]int`. */
  name: string;
  kind: number;
  size: number;
  /** In an interface, the value is the second word itself. */
  isDirect: boolean;
  fields?: readonly GoField[];
}

export interface GoField {
  name: string;
  type: GoType;
  offset: number;
}

/** Offsets in the part that all descriptions of types have. Their own part follows it. */
const AT = { flags: 20, kind: 23, name: 40, pointerToThis: 44, own: 48 } as const;
const HAS_EXTRA_STAR = 2;
const IS_DIRECT = 32;
const FIELD_BYTES = 24;
const FIELDS_MAX = 200;
const NAME_BYTES_MAX = 200;
const TYPES_MAX = 10_000;

/**
 * Reads the descriptions of types that Go's linker has put into a program's memory. Any address may be wrong.
 *
 * @throws RangeError from each method for an address outside of the memory.
 * @see Go's internal/abi/type.go
 */
export class GoTypes {
  readonly #memory: GoMemory;
  readonly #types = new Map<number, GoType>();
  /** Descriptions name their texts by the distance from this address. */
  readonly #base: number;

  /** @param pointerType any pointer to a named type. That type knows its pointer by the distance from the base. */
  constructor(memory: GoMemory, pointerType: number) {
    this.#memory = memory;
    this.#base = pointerType - this.word(this.word(pointerType + AT.own) + AT.pointerToThis);
  }

  /** Pointers and lengths have eight bytes, of which four are used. */
  word(address: number): number {
    return this.#memory.view.getUint32(address, true);
  }

  at(address: number): GoType {
    let type = this.#types.get(address);
    if (type !== undefined) return type;
    const { view } = this.#memory;
    const [flags, kind] = [view.getUint8(address + AT.flags), view.getUint8(address + AT.kind)];
    const name = this.#text(this.#base + this.word(address + AT.name)).slice(flags & HAS_EXTRA_STAR ? 1 : 0);
    type = { address, name, kind: kind & 31, size: this.word(address), isDirect: (flags & IS_DIRECT) !== 0 };
    if (this.#types.size === TYPES_MAX) this.#types.clear();
    this.#types.set(address, type);
    return type;
  }

  /** The type of a pointer's target or of a list's elements. Of a map: 0 is that of its keys, 1 its elements, 2 its buckets. */
  part({ address }: GoType, index: number = 0): GoType {
    return this.at(this.word(address + AT.own + 8 * index));
  }

  /** The length of an array; the number of an interface's methods, or of a struct's fields. */
  count({ address }: GoType): number {
    return this.word(address + AT.own + 16);
  }

  fields(type: GoType): readonly GoField[] {
    type.fields ??= Array.from({ length: Math.min(this.count(type), FIELDS_MAX) }, (_, index) => {
      const at = this.word(type.address + AT.own + 8) + FIELD_BYTES * index;
      return { name: this.#text(this.word(at)), type: this.at(this.word(at + 8)), offset: this.word(at + 16) };
    });
    return type.fields;
  }

  /** The field of a struct with one of these names. */
  field(type: GoType, ...names: readonly string[]): GoField | undefined {
    return type.kind === KIND.struct ? this.fields(type).find(({ name }) => names.includes(name)) : undefined;
  }

  /** Type and address of the value in an interface; undefined: nil. */
  content(address: number, hasMethods: boolean): [GoType, number] | undefined {
    const first = this.word(address);
    if (first === 0) return undefined;
    const type = this.at(hasMethods ? this.word(first + 8) : first);
    return [type, type.isDirect ? address + 8 : this.word(address + 8)];
  }

  /** A name is a byte of flags, a length of seven bits in each byte, and the text. */
  #text(address: number): string {
    const { view, bytes } = this.#memory;
    const first = view.getUint8(address + 1);
    const [start, length] =
      first < 128 ? [address + 2, first] : [address + 3, (first & 127) + (view.getUint8(address + 2) << 7)];
    return bytes.toString('utf8', start, start + Math.min(length, NAME_BYTES_MAX));
  }
}
